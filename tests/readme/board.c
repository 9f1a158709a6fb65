// The application around the C blocks of docs/FIRMWARE.md.
#include <derrno/mqtt.h>
#include <derrno_log.h>

static volatile uint32_t device;
static uint32_t xTaskGetTickCount(void) { return device; }
static void vTaskDelay(uint32_t ms) { device = ms; }
static uint32_t esp_random(void) { return device; }
static int sends(const struct derrno_record *record) { return record->code.native != (int32_t)device; }
static struct derrno_code connects(void) { return derrno_from_native(DERRNO_DOMAIN_MQTT, (int32_t)device); }

DECLARATIONS

int main(void) {
    struct derrno_record record;
STATEMENTS
    return 0;
}
