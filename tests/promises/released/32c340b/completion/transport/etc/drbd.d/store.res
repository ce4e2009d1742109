# The shop's files.
resource store {
	protocol C;
	on ha-node-1 {
		device /dev/drbd0;
		disk /var/lib/store.img;
		address 10.77.2.11:7788;
		meta-disk internal;
	}
	on ha-node-2 {
		device /dev/drbd0;
		disk /var/lib/store.img;
		address 10.77.2.12:7788;
		meta-disk internal;
	}
}
