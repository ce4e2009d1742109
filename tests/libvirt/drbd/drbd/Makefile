# Needs what DRBD's own build needs: the revision, the submodule, patch, and a compiler for programs and for tests of the kernel.
# A checkout also needs coccinelle and Python; a tarball has the patch. DRBD would ask a server for it: this fails if it may.
SPAAS ?= true
all: .drbd_git_revision drbd-headers/version.h compat.patch
	test $(SPAAS) = false
	$(CC) -o generate generate.c
	./generate >stand_in_version.h
	$(MAKE) -C $(KDIR) M=$(CURDIR)/features have_feature.o
	patch drbd.c compat.patch
	cp drbd.c drbd_transport_tcp.c
	$(MAKE) -C $(KDIR) M=$(CURDIR) modules

compat.patch:
	python3 --version
	spatch --sp-file compat.cocci --patch . drbd.c >$@
