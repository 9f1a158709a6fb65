name: derrno
build:
  cmake: zephyr
  kconfig: zephyr/Kconfig
