# As in DRBD's own source, a build needs the revision and a working coccinelle.
all: .drbd_git_revision
	spatch --sp-file compat.cocci --in-place drbd.c
	cp drbd.c drbd_transport_tcp.c
	$(MAKE) -C $(KDIR) M=$(CURDIR) modules
