<machine cluster="my_cluster" node="ha-node-1" host-key="ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEI2UrzO0/pL06did1mGvS4Bjy3UD3DlpOz6SuT4RJNF"/>

