@@
@@
- only_in_later_kernels()
+ 0
