// QEMU's mps2-an385 board: startup code, a clock, an lwIP driver for its LAN9118 network chip, and
// entropy for mbedTLS.
#include "board.h"

#include <fcntl.h>
#include <lwip/etharp.h>
#include <lwip/init.h>
#include <lwip/timeouts.h>
#include <mbedtls/entropy.h>
#include <mbedtls/entropy_poll.h>
#include <netif/ethernet.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define REGISTER(address) (*(volatile uint32_t *)(address))
#define LAN(offset) REGISTER(0x40200000 + (offset))
enum {
    RX_DATA = 0,
    TX_DATA = 0x20,
    RX_STATUS = 0x40,
    TX_CFG = 0x70,
    RX_FIFO_INF = 0x7c,
    MAC_COMMAND = 0xa4,
    MAC_DATA = 0xa8
};
enum {
    MAC_CONTROL = 1,
    MAC_ADDRESS_HIGH,
    MAC_ADDRESS_LOW,
    MII_ACCESS = 6,
    MII_DATA
}; // accessed through MAC_COMMAND

static const ip4_addr_t ADDRESS = IPADDR4_INIT_BYTES(10, 0, 2, 15),
                        MASK = IPADDR4_INIT_BYTES(255, 255, 255, 0),
                        HOST = IPADDR4_INIT_BYTES(10, 0, 2, 2);
static struct netif network;
static uint32_t frame[512];
static volatile uint32_t now;

uint32_t sys_now(void) { return now; }

static void tick(void) { now++; }

static void fault(void) { _exit(1); }

void _start(void); // provided by newlib

__attribute__((section(".vectors"))) const void *const vectors[16] = {
    (void *)0x20400000, (void *)_start, (void *)fault, (void *)fault,
    (void *)fault,      (void *)fault,  (void *)fault, [15] = (void *)tick,
};

static uint32_t mac_read(uint32_t which) {
    LAN(MAC_COMMAND) = 0xc0000000 | which;
    return LAN(MAC_DATA);
}

static void mac_write(uint32_t which, uint32_t value) {
    LAN(MAC_DATA) = value;
    LAN(MAC_COMMAND) = 0x80000000 | which;
}

static int has_link(void) {
    mac_write(MII_ACCESS, 1 << 11 | 1 << 6); // the basic status register of PHY 1
    return mac_read(MII_DATA) >> 2 & 1;
}

static err_t send(struct netif *unused, struct pbuf *packet) {
    (void)unused;
    pbuf_copy_partial(packet, frame, sizeof frame, 0);
    LAN(TX_DATA) = 0x3000 | packet->tot_len; // the packet is both the first and the last segment
    LAN(TX_DATA) = packet->tot_len;
    for (int i = 0; i < packet->tot_len; i += 4) LAN(TX_DATA) = frame[i / 4];
    return ERR_OK;
}

static void receive(void) {
    while (LAN(RX_FIFO_INF) >> 16) {
        const int length = LAN(RX_STATUS) >> 16 & 0x3fff; // including a 4-byte checksum
        for (int i = 0; i < length; i += 4) frame[i / 4] = LAN(RX_DATA);
        struct pbuf *packet = pbuf_alloc(PBUF_RAW, length - 4, PBUF_POOL);
        if (packet == NULL) continue; // TCP will retransmit the packet
        pbuf_take(packet, frame, length - 4);
        network.input(packet, &network);
    }
}

static err_t interface(struct netif *n) {
    const uint32_t address[] = {mac_read(MAC_ADDRESS_LOW), mac_read(MAC_ADDRESS_HIGH)};
    memcpy(n->hwaddr, address, n->hwaddr_len = 6);
    n->mtu = 1500;
    n->flags = NETIF_FLAG_BROADCAST | NETIF_FLAG_ETHARP | NETIF_FLAG_ETHERNET;
    n->output = etharp_output;
    n->linkoutput = send;
    return ERR_OK;
}

void board_start(void) {
    unsigned seed;
    size_t got;
    mbedtls_hardware_poll(NULL, (unsigned char *)&seed, sizeof seed, &got);
    srand(seed); // the seed differs between boards
    REGISTER(0xe000e014) = 25000 - 1; // SysTick: 1 ms at 25 MHz
    REGISTER(0xe000e010) = 7;
    LAN(TX_CFG) = 6;
    mac_write(MAC_CONTROL, 0xc); // enable the receiver and the transmitter
    lwip_init();
    netif_add(&network, IP4_ADDR_ANY4, &MASK, &HOST, NULL, interface, ethernet_input);
    netif_set_default(&network);
    netif_set_up(&network);
    board_run(0);
}

void board_run(uint32_t ms) {
    const uint32_t start = now;
    do {
        const int link = has_link();
        if (link !=
            netif_is_link_up(&network)) { // removing the address makes lwIP close its connections
            link ? netif_set_link_up(&network) : netif_set_link_down(&network);
            netif_set_ipaddr(&network, link ? &ADDRESS : IP4_ADDR_ANY4);
        }
        receive();
        sys_check_timeouts();
        __asm__ volatile("wfi");
    } while (now - start < ms);
}

// This board has no random number generator, so the host's generator is used instead.
int mbedtls_hardware_poll(void *unused, unsigned char *bytes, size_t length, size_t *got) {
    (void)unused;
    const int file = open("/dev/urandom", O_RDONLY);
    *got = read(file, bytes, length) == (int)length ? length : 0;
    close(file);
    return *got == length ? 0 : MBEDTLS_ERR_ENTROPY_SOURCE_FAILED;
}
