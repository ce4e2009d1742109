# As in DRBD's own source, a build needs the revision, a working coccinelle, patch, Python, and a compiler for programs.
# DRBD's own build would ask a server if coccinelle failed. This one fails if it were allowed to.
SPAAS ?= true
all: .drbd_git_revision
	test $(SPAAS) = false
	$(CC) -o generate generate.c
	./generate | python3 -c 'print(input())' >stand_in_version.h
	spatch --sp-file compat.cocci --patch . drbd.c >compat.patch
	patch drbd.c compat.patch
	cp drbd.c drbd_transport_tcp.c
	$(MAKE) -C $(KDIR) M=$(CURDIR) modules
