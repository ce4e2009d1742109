# As in DRBD's own source, a build needs the revision, a working coccinelle, and a compiler for programs.
all: .drbd_git_revision
	$(CC) -o generate generate.c
	./generate >stand_in_version.h
	spatch --sp-file compat.cocci --in-place drbd.c
	cp drbd.c drbd_transport_tcp.c
	$(MAKE) -C $(KDIR) M=$(CURDIR) modules
