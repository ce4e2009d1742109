# The shop's files.
resource store {
	disk {
		fencing resource-and-stonith;
	}
	handlers {
		fence-peer "bash /etc/hatui/crm-fence-peer.sh";
		after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";
	}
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
