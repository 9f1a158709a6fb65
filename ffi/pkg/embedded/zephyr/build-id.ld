/* Stores the GNU build ID in flash. The note has a 16-byte header. */
SECTION_PROLOGUE(.note.gnu.build-id,,)
{
  derrno_build_id = . + 16;
  KEEP(*(.note.gnu.build-id))
} GROUP_ROM_LINK_IN(RAMABLE_REGION, ROMABLE_REGION)
