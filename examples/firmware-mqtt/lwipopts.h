// Configuration for lwIP and mbedTLS.
#ifndef LWIPOPTS_H
#define LWIPOPTS_H

#define NO_SYS 1
#define SYS_LIGHTWEIGHT_PROT 0
#define LWIP_NETCONN 0
#define LWIP_SOCKET 0
#define LWIP_ALTCP 1
#define LWIP_ALTCP_TLS 1
#define LWIP_ALTCP_TLS_MBEDTLS 1
#define MEM_LIBC_MALLOC 1
#define MEMP_MEM_MALLOC 1
#define MQTT_OUTPUT_RINGBUF_SIZE 1024

#define MBEDTLS_HAVE_TIME_DATE // otherwise expired certificates are accepted
#define MBEDTLS_NO_PLATFORM_ENTROPY
#define MBEDTLS_ENTROPY_HARDWARE_ALT
#include <config-suite-b.h> // from mbedTLS: TLS 1.2 with elliptic curves

#endif
