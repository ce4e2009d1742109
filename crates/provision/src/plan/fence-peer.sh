#!/bin/bash
# Runs the fence-peer handler of drbd-utils so that it understands every Pacemaker. Written by hatui.
# Since Pacemaker 2.1.7 the CIB contains node states as timestamps. The handler of drbd-utils before 9.28 waits for the words
# "false" and "offline" instead, and the failover times out. Here the timestamps become words again.
handler=/usr/lib/drbd/${0##*/}
words='/^guess_if_pacemaker_will_fence()/,/^}/ s/^\tdone$/&\
	case $in_ccm in 0) in_ccm=false ;; [1-9]*) in_ccm=true ;; esac\
	case $crmd in 0) crmd=offline ;; [1-9]*) crmd=online ;; esac/'
program=$(sed "$words" "$handler") && exec bash -c "$program" "$handler" "$@"
