// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Error codes for errno. Generated from its table; do not edit.
#ifndef DERRNO_SYSTEM_ERRNO_H
#define DERRNO_SYSTEM_ERRNO_H

#include <derrno.h>
// vendor: if split
#if defined(DERRNO_VENDORED) && !defined(DERRNO_VENDORED_ERRNO)
#error "errno is not vendored; add it to `derrno vendor`"
#endif
// vendor: end

#define DERRNO_DOMAIN_ERRNO 17
#define DERRNO_DOMAIN_GAI 18

// Contexts in the errno domain, for use with derrno_with_context().
// from connect
#define DERRNO_ERRNO_CONTEXT_CONNECT DERRNO_CONTEXT_(DERRNO_DOMAIN_ERRNO, 1)
// from close
#define DERRNO_ERRNO_CONTEXT_CLOSE DERRNO_CONTEXT_(DERRNO_DOMAIN_ERRNO, 2)
// from fsync
#define DERRNO_ERRNO_CONTEXT_FSYNC DERRNO_CONTEXT_(DERRNO_DOMAIN_ERRNO, 3)
// from bind or listen
#define DERRNO_ERRNO_CONTEXT_BIND DERRNO_CONTEXT_(DERRNO_DOMAIN_ERRNO, 6)
// from a file watch
#define DERRNO_ERRNO_CONTEXT_WATCH DERRNO_CONTEXT_(DERRNO_DOMAIN_ERRNO, 7)
// from a server that uses another protocol
#define DERRNO_ERRNO_CONTEXT_WRONG_PORT DERRNO_CONTEXT_(DERRNO_DOMAIN_ERRNO, 8)

// Codes of errno: Linux 6.1 asm-generic/errno.h and include/linux/errno.h; newlib 3.3.0, libc 0.2.191, mingw-w64 10.0.0.
#define DERRNO_ERRNO_OK 0
#define DERRNO_ERRNO_EPERM 1
#define DERRNO_ERRNO_ENOENT 2
#define DERRNO_ERRNO_ESRCH 3
#define DERRNO_ERRNO_EINTR 4
#define DERRNO_ERRNO_EIO 5
#define DERRNO_ERRNO_ENXIO 6
#define DERRNO_ERRNO_E2BIG 7
#define DERRNO_ERRNO_ENOEXEC 8
#define DERRNO_ERRNO_EBADF 9
#define DERRNO_ERRNO_ECHILD 10
#define DERRNO_ERRNO_EAGAIN 11
#define DERRNO_ERRNO_ENOMEM 12
#define DERRNO_ERRNO_EACCES 13
#define DERRNO_ERRNO_EFAULT 14
#define DERRNO_ERRNO_ENOTBLK 15
#define DERRNO_ERRNO_EBUSY 16
#define DERRNO_ERRNO_EEXIST 17
#define DERRNO_ERRNO_EXDEV 18
#define DERRNO_ERRNO_ENODEV 19
#define DERRNO_ERRNO_ENOTDIR 20
#define DERRNO_ERRNO_EISDIR 21
#define DERRNO_ERRNO_EINVAL 22
#define DERRNO_ERRNO_ENFILE 23
#define DERRNO_ERRNO_EMFILE 24
#define DERRNO_ERRNO_ENOTTY 25
#define DERRNO_ERRNO_ETXTBSY 26
#define DERRNO_ERRNO_EFBIG 27
#define DERRNO_ERRNO_ENOSPC 28
#define DERRNO_ERRNO_ESPIPE 29
#define DERRNO_ERRNO_EROFS 30
#define DERRNO_ERRNO_EMLINK 31
#define DERRNO_ERRNO_EPIPE 32
#define DERRNO_ERRNO_EDOM 33
#define DERRNO_ERRNO_ERANGE 34
#define DERRNO_ERRNO_EDEADLK 35
#define DERRNO_ERRNO_ENAMETOOLONG 36
#define DERRNO_ERRNO_ENOLCK 37
#define DERRNO_ERRNO_ENOSYS 38
#define DERRNO_ERRNO_ENOTEMPTY 39
#define DERRNO_ERRNO_ELOOP 40
#define DERRNO_ERRNO_ENOMSG 42
#define DERRNO_ERRNO_EIDRM 43
#define DERRNO_ERRNO_ECHRNG 44
#define DERRNO_ERRNO_EL2NSYNC 45
#define DERRNO_ERRNO_EL3HLT 46
#define DERRNO_ERRNO_EL3RST 47
#define DERRNO_ERRNO_ELNRNG 48
#define DERRNO_ERRNO_EUNATCH 49
#define DERRNO_ERRNO_ENOCSI 50
#define DERRNO_ERRNO_EL2HLT 51
#define DERRNO_ERRNO_EBADE 52
#define DERRNO_ERRNO_EBADR 53
#define DERRNO_ERRNO_EXFULL 54
#define DERRNO_ERRNO_ENOANO 55
#define DERRNO_ERRNO_EBADRQC 56
#define DERRNO_ERRNO_EBADSLT 57
#define DERRNO_ERRNO_EBFONT 59
#define DERRNO_ERRNO_ENOSTR 60
#define DERRNO_ERRNO_ENODATA 61
#define DERRNO_ERRNO_ETIME 62
#define DERRNO_ERRNO_ENOSR 63
#define DERRNO_ERRNO_ENONET 64
#define DERRNO_ERRNO_ENOPKG 65
#define DERRNO_ERRNO_EREMOTE 66
#define DERRNO_ERRNO_ENOLINK 67
#define DERRNO_ERRNO_EADV 68
#define DERRNO_ERRNO_ESRMNT 69
#define DERRNO_ERRNO_ECOMM 70
#define DERRNO_ERRNO_EPROTO 71
#define DERRNO_ERRNO_EMULTIHOP 72
#define DERRNO_ERRNO_EDOTDOT 73
#define DERRNO_ERRNO_EBADMSG 74
#define DERRNO_ERRNO_EOVERFLOW 75
#define DERRNO_ERRNO_ENOTUNIQ 76
#define DERRNO_ERRNO_EBADFD 77
#define DERRNO_ERRNO_EREMCHG 78
#define DERRNO_ERRNO_ELIBACC 79
#define DERRNO_ERRNO_ELIBBAD 80
#define DERRNO_ERRNO_ELIBSCN 81
#define DERRNO_ERRNO_ELIBMAX 82
#define DERRNO_ERRNO_ELIBEXEC 83
#define DERRNO_ERRNO_EILSEQ 84
#define DERRNO_ERRNO_ERESTART 85
#define DERRNO_ERRNO_ESTRPIPE 86
#define DERRNO_ERRNO_EUSERS 87
#define DERRNO_ERRNO_ENOTSOCK 88
#define DERRNO_ERRNO_EDESTADDRREQ 89
#define DERRNO_ERRNO_EMSGSIZE 90
#define DERRNO_ERRNO_EPROTOTYPE 91
#define DERRNO_ERRNO_ENOPROTOOPT 92
#define DERRNO_ERRNO_EPROTONOSUPPORT 93
#define DERRNO_ERRNO_ESOCKTNOSUPPORT 94
#define DERRNO_ERRNO_ENOTSUP 95
#define DERRNO_ERRNO_EPFNOSUPPORT 96
#define DERRNO_ERRNO_EAFNOSUPPORT 97
#define DERRNO_ERRNO_EADDRINUSE 98
#define DERRNO_ERRNO_EADDRNOTAVAIL 99
#define DERRNO_ERRNO_ENETDOWN 100
#define DERRNO_ERRNO_ENETUNREACH 101
#define DERRNO_ERRNO_ENETRESET 102
#define DERRNO_ERRNO_ECONNABORTED 103
#define DERRNO_ERRNO_ECONNRESET 104
#define DERRNO_ERRNO_ENOBUFS 105
#define DERRNO_ERRNO_EISCONN 106
#define DERRNO_ERRNO_ENOTCONN 107
#define DERRNO_ERRNO_ESHUTDOWN 108
#define DERRNO_ERRNO_ETOOMANYREFS 109
#define DERRNO_ERRNO_ETIMEDOUT 110
#define DERRNO_ERRNO_ECONNREFUSED 111
#define DERRNO_ERRNO_EHOSTDOWN 112
#define DERRNO_ERRNO_EHOSTUNREACH 113
#define DERRNO_ERRNO_EALREADY 114
#define DERRNO_ERRNO_EINPROGRESS 115
#define DERRNO_ERRNO_ESTALE 116
#define DERRNO_ERRNO_EUCLEAN 117
#define DERRNO_ERRNO_ENOTNAM 118
#define DERRNO_ERRNO_ENAVAIL 119
#define DERRNO_ERRNO_EISNAM 120
#define DERRNO_ERRNO_EREMOTEIO 121
#define DERRNO_ERRNO_EDQUOT 122
#define DERRNO_ERRNO_ENOMEDIUM 123
#define DERRNO_ERRNO_EMEDIUMTYPE 124
#define DERRNO_ERRNO_ECANCELED 125
#define DERRNO_ERRNO_ENOKEY 126
#define DERRNO_ERRNO_EKEYEXPIRED 127
#define DERRNO_ERRNO_EKEYREVOKED 128
#define DERRNO_ERRNO_EKEYREJECTED 129
#define DERRNO_ERRNO_EOWNERDEAD 130
#define DERRNO_ERRNO_ENOTRECOVERABLE 131
#define DERRNO_ERRNO_ERFKILL 132
#define DERRNO_ERRNO_EHWPOISON 133
#define DERRNO_ERRNO_ERESTARTSYS 512
#define DERRNO_ERRNO_ERESTARTNOINTR 513
#define DERRNO_ERRNO_ERESTARTNOHAND 514
#define DERRNO_ERRNO_ENOIOCTLCMD 515
#define DERRNO_ERRNO_ERESTART_RESTARTBLOCK 516
#define DERRNO_ERRNO_EPROBE_DEFER 517
#define DERRNO_ERRNO_EOPENSTALE 518
#define DERRNO_ERRNO_ENOPARAM 519
#define DERRNO_ERRNO_EBADHANDLE 521
#define DERRNO_ERRNO_ENOTSYNC 522
#define DERRNO_ERRNO_EBADCOOKIE 523
#define DERRNO_ERRNO_ENOTSUPP 524
#define DERRNO_ERRNO_ETOOSMALL 525
#define DERRNO_ERRNO_ESERVERFAULT 526
#define DERRNO_ERRNO_EBADTYPE 527
#define DERRNO_ERRNO_EJUKEBOX 528
#define DERRNO_ERRNO_EIOCBQUEUED 529
#define DERRNO_ERRNO_ERECALLCONFLICT 530
#define DERRNO_ERRNO_ENOGRACE 531
#define DERRNO_ERRNO_WSA_OPERATION_ABORTED 995
#define DERRNO_ERRNO_WSA_IO_INCOMPLETE 996
#define DERRNO_ERRNO_WSA_IO_PENDING 997
#define DERRNO_ERRNO_EAUTH 1001
#define DERRNO_ERRNO_EBADARCH 1002
#define DERRNO_ERRNO_EBADEXEC 1003
#define DERRNO_ERRNO_EBADMACHO 1004
#define DERRNO_ERRNO_EBADRPC 1005
#define DERRNO_ERRNO_ECAPMODE 1006
#define DERRNO_ERRNO_ECASECLASH 1007
#define DERRNO_ERRNO_EDEVERR 1008
#define DERRNO_ERRNO_EDOOFUS 1009
#define DERRNO_ERRNO_EFTYPE 1010
#define DERRNO_ERRNO_EINIT 1011
#define DERRNO_ERRNO_EINTEGRITY 1012
#define DERRNO_ERRNO_EIPSEC 1013
#define DERRNO_ERRNO_ELBIN 1014
#define DERRNO_ERRNO_ENEEDAUTH 1015
#define DERRNO_ERRNO_ENMFILE 1016
#define DERRNO_ERRNO_ENOATTR 1017
#define DERRNO_ERRNO_ENOPOLICY 1018
#define DERRNO_ERRNO_ENOSHARE 1019
#define DERRNO_ERRNO_ENOSYM 1020
#define DERRNO_ERRNO_ENOTCAPABLE 1021
#define DERRNO_ERRNO_EPROCLIM 1022
#define DERRNO_ERRNO_EPROCUNAVAIL 1023
#define DERRNO_ERRNO_EPROGMISMATCH 1024
#define DERRNO_ERRNO_EPROGUNAVAIL 1025
#define DERRNO_ERRNO_EPWROFF 1026
#define DERRNO_ERRNO_EQFULL 1027
#define DERRNO_ERRNO_EREMDEV 1028
#define DERRNO_ERRNO_EREMOTERELEASE 1029
#define DERRNO_ERRNO_ERPCMISMATCH 1030
#define DERRNO_ERRNO_ERREMOTE 1031
#define DERRNO_ERRNO_ESHLIBVERS 1032
#define DERRNO_ERRNO_NO_RESPONSE 1100
#define DERRNO_ERRNO_CALLER_TIMEOUT 1101
#define DERRNO_ERRNO_WSASYSNOTREADY 10091
#define DERRNO_ERRNO_WSAVERNOTSUPPORTED 10092
#define DERRNO_ERRNO_WSANOTINITIALISED 10093
#define DERRNO_ERRNO_WSAEDISCON 10101
#define DERRNO_ERRNO_WSAENOMORE 10102
#define DERRNO_ERRNO_WSAECANCELLED 10103
#define DERRNO_ERRNO_WSAEINVALIDPROCTABLE 10104
#define DERRNO_ERRNO_WSAEINVALIDPROVIDER 10105
#define DERRNO_ERRNO_WSAEPROVIDERFAILEDINIT 10106
#define DERRNO_ERRNO_WSASYSCALLFAILURE 10107
#define DERRNO_ERRNO_WSASERVICE_NOT_FOUND 10108
#define DERRNO_ERRNO_WSATYPE_NOT_FOUND 10109
#define DERRNO_ERRNO_WSA_E_NO_MORE 10110
#define DERRNO_ERRNO_WSA_E_CANCELLED 10111
#define DERRNO_ERRNO_WSAEREFUSED 10112
#define DERRNO_ERRNO_WSAHOST_NOT_FOUND 11001
#define DERRNO_ERRNO_WSATRY_AGAIN 11002
#define DERRNO_ERRNO_WSANO_RECOVERY 11003
#define DERRNO_ERRNO_WSANO_DATA 11004
#define DERRNO_ERRNO_WSA_QOS_RECEIVERS 11005
#define DERRNO_ERRNO_WSA_QOS_SENDERS 11006
#define DERRNO_ERRNO_WSA_QOS_NO_SENDERS 11007
#define DERRNO_ERRNO_WSA_QOS_NO_RECEIVERS 11008
#define DERRNO_ERRNO_WSA_QOS_REQUEST_CONFIRMED 11009
#define DERRNO_ERRNO_WSA_QOS_ADMISSION_FAILURE 11010
#define DERRNO_ERRNO_WSA_QOS_POLICY_FAILURE 11011
#define DERRNO_ERRNO_WSA_QOS_BAD_STYLE 11012
#define DERRNO_ERRNO_WSA_QOS_BAD_OBJECT 11013
#define DERRNO_ERRNO_WSA_QOS_TRAFFIC_CTRL_ERROR 11014
#define DERRNO_ERRNO_WSA_QOS_GENERIC_ERROR 11015
#define DERRNO_ERRNO_WSA_QOS_ESERVICETYPE 11016
#define DERRNO_ERRNO_WSA_QOS_EFLOWSPEC 11017
#define DERRNO_ERRNO_WSA_QOS_EPROVSPECBUF 11018
#define DERRNO_ERRNO_WSA_QOS_EFILTERSTYLE 11019
#define DERRNO_ERRNO_WSA_QOS_EFILTERTYPE 11020
#define DERRNO_ERRNO_WSA_QOS_EFILTERCOUNT 11021
#define DERRNO_ERRNO_WSA_QOS_EOBJLENGTH 11022
#define DERRNO_ERRNO_WSA_QOS_EFLOWCOUNT 11023
#define DERRNO_ERRNO_WSA_QOS_EUNKNOWNPSOBJ 11024
#define DERRNO_ERRNO_WSA_QOS_EPOLICYOBJ 11025
#define DERRNO_ERRNO_WSA_QOS_EFLOWDESC 11026
#define DERRNO_ERRNO_WSA_QOS_EPSFLOWSPEC 11027
#define DERRNO_ERRNO_WSA_QOS_EPSFILTERSPEC 11028
#define DERRNO_ERRNO_WSA_QOS_ESDMODEOBJ 11029
#define DERRNO_ERRNO_WSA_QOS_ESHAPERATEOBJ 11030
#define DERRNO_ERRNO_WSA_QOS_RESERVED_PETYPE 11031

// Codes of gai: netdb.h of glibc 2.36 and musl 1.2.3; libc 0.2.191 for BSD; lwIP 2.1.3; ws2tcpip.h of mingw-w64 10.0.0.
#define DERRNO_GAI_EAI_IDN_ENCODE (-105)
#define DERRNO_GAI_EAI_INTR (-104)
#define DERRNO_GAI_EAI_ALLDONE (-103)
#define DERRNO_GAI_EAI_NOTCANCELED (-102)
#define DERRNO_GAI_EAI_CANCELED (-101)
#define DERRNO_GAI_EAI_INPROGRESS (-100)
#define DERRNO_GAI_EAI_OVERFLOW (-12)
#define DERRNO_GAI_EAI_SYSTEM (-11)
#define DERRNO_GAI_EAI_MEMORY (-10)
#define DERRNO_GAI_EAI_ADDRFAMILY (-9)
#define DERRNO_GAI_EAI_SERVICE (-8)
#define DERRNO_GAI_EAI_SOCKTYPE (-7)
#define DERRNO_GAI_EAI_FAMILY (-6)
#define DERRNO_GAI_EAI_NODATA (-5)
#define DERRNO_GAI_EAI_FAIL (-4)
#define DERRNO_GAI_EAI_AGAIN (-3)
#define DERRNO_GAI_EAI_NONAME (-2)
#define DERRNO_GAI_EAI_BADFLAGS (-1)
#define DERRNO_GAI_OK 0
#define DERRNO_GAI_EAI_BADHINTS 1001
#define DERRNO_GAI_EAI_PROTOCOL 1002

// BEGIN lookup
#include <derrno/lookup.h>

// Returns the verdict for a number in the errno domain, using an inline lookup.
static inline derrno_verdict derrno_errno_lookup_(int32_t native) {
    static const uint32_t dense[110] = {
        0x00000000u, 0x0007a709u, 0x0107660bu, 0x0007560bu, 0x0007211eu, 0x0007a822u, 0x0007560bu,
        0x00079604u, 0x00079602u, 0x00079805u, 0x0007560bu, 0x0007621fu, 0x0007a221u, 0x0007a709u,
        0x00079805u, 0x00079602u, 0x00075210u, 0x0107660cu, 0x00079607u, 0x0007660bu, 0x00079602u,
        0x00079602u, 0x0007a602u, 0x00079221u, 0x00079221u, 0x00079607u, 0x00075210u, 0x00079604u,
        0x0007a721u, 0x00079607u, 0x0007970eu, 0x00079620u, 0x0032641bu, 0x00079602u, 0x00079603u,
        0x0007550fu, 0x00079604u, 0x00079221u, 0x00079707u, 0x0007960du, 0x00079602u, 0x8000a801u,
        0x0007160bu, 0x0007560bu, 0x00079603u, 0x00079825u, 0x00079825u, 0x00079825u, 0x00079603u,
        0x00079707u, 0x00079707u, 0x00079825u, 0x00079825u, 0x00079602u, 0x00079821u, 0x0007560bu,
        0x00079602u, 0x00079602u, 0x8000a801u, 0x0007d823u, 0x00079602u, 0x0007160bu, 0x0007681du,
        0x0007a221u, 0x0002671au, 0x00079707u, 0x00079607u, 0x0032681bu, 0x00079825u, 0x00075810u,
        0x0032681bu, 0x0002a824u, 0x00079607u, 0x00079825u, 0x0007e823u, 0x00079603u, 0x0007560cu,
        0x00079805u, 0x0032681bu, 0x0007560bu, 0x0007d823u, 0x0007d823u, 0x00079620u, 0x00079602u,
        0x00079602u, 0x0007211eu, 0x0007a822u, 0x00079720u, 0x00079805u, 0x00079602u, 0x0007a604u,
        0x00079602u, 0x0007a607u, 0x00079707u, 0x00079707u, 0x0007a707u, 0x00079707u, 0x00079707u,
        0x00075210u, 0x0007a70du, 0x0032621au, 0x0032621au, 0x0032641bu, 0x0032641bu, 0x0032641bu,
        0x0007a221u, 0x0007560cu, 0x0032641cu, 0x0032641cu, 0x8000a801u,
    };
    static const uint64_t sparse[256] = {
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x000000f20007a822u, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x000007da0002a824u, 0xffffffffffffffffu,
        0x000007f60007560bu, 0xffffffffffffffffu, 0x0000560800079602u, 0xffffffffffffffffu,
        0x0000562400079602u, 0xffffffffffffffffu, 0x000004000007281eu, 0xffffffffffffffffu,
        0x0000041c0007a825u, 0x00004ed60007621au, 0xffffffffffffffffu, 0x000000e00032621au,
        0x00004ef200079725u, 0x000000fc00079708u, 0xffffffffffffffffu, 0x000007c800072910u,
        0xffffffffffffffffu, 0x000007e400079602u, 0x000055f600079725u, 0xffffffffffffffffu,
        0x0000080000079707u, 0x0000561200079602u, 0xffffffffffffffffu, 0x0000562e00079602u,
        0xffffffffffffffffu, 0x0000040a00071010u, 0xffffffffffffffffu, 0x000004260007960du,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x000000ea0007d823u, 0x00004efc0007160bu,
        0x0000010600579825u, 0xffffffffffffffffu, 0x000007d200079708u, 0xffffffffffffffffu,
        0x000007ee00079708u, 0xffffffffffffffffu, 0x000056000007560bu, 0x0000080a0032641bu,
        0x0000561c00079602u, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0x000004140007650fu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0x00004eea0032641bu, 0x000000f40007a720u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0x000007dc00079709u, 0xffffffffffffffffu, 0x000007f80007560bu,
        0xffffffffffffffffu, 0x0000560a00079602u, 0xffffffffffffffffu, 0x0000562600079602u,
        0xffffffffffffffffu, 0x000004020007281eu, 0xffffffffffffffffu, 0x0000041e00079707u,
        0x00004ed800079707u, 0xffffffffffffffffu, 0x000000e20032621au, 0x00004ef400079725u,
        0x000000fe00079708u, 0xffffffffffffffffu, 0x000007ca00072810u, 0xffffffffffffffffu,
        0x000007e600079825u, 0x000055f80007560bu, 0xffffffffffffffffu, 0x0000080200079707u,
        0x0000561400079602u, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0x0000040c00075815u, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0x000000ec00079602u, 0x00004efe0007181eu, 0x000001080007571au,
        0xffffffffffffffffu, 0x000007d400079602u, 0xffffffffffffffffu, 0x000007f00007160bu,
        0xffffffffffffffffu, 0x0000560200000000u, 0x0000080c00079707u, 0x0000561e00079602u,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000041600075815u,
        0xffffffffffffffffu, 0x000000da00079720u, 0xffffffffffffffffu, 0x00004eec0007160bu,
        0x000000f60007570bu, 0xffffffffffffffffu, 0x000008980032641bu, 0xffffffffffffffffu,
        0x000007de0007560cu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x000007fa00079709u,
        0x0000560c00079825u, 0xffffffffffffffffu, 0x0000562800079602u, 0xffffffffffffffffu,
        0x000004040007281eu, 0xffffffffffffffffu, 0x0000042000076810u, 0x00004eda00079805u,
        0xffffffffffffffffu, 0x000000e400072810u, 0x00004ef60007a825u, 0x0000010000079708u,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x000007e80007d823u,
        0x000055fa00000000u, 0xffffffffffffffffu, 0x000008040007571au, 0x0000561600079602u,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000040e00079602u,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0x000000ee0007560bu, 0x00004f0000079709u, 0x0000010a0007d823u, 0xffffffffffffffffu,
        0x000007d60007d823u, 0xffffffffffffffffu, 0x000007f20007160bu, 0xffffffffffffffffu,
        0x0000560400079720u, 0x0000080e00079607u, 0x0000562000079602u, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000041800079707u, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0x000000dc0032641du, 0x00004eee0007181eu, 0x000000f800079707u,
        0xffffffffffffffffu, 0x0000089a0006621du, 0xffffffffffffffffu, 0x000007e00007a822u,
        0x000055f20007560bu, 0xffffffffffffffffu, 0x000007fc0007a221u, 0x0000560e00079825u,
        0xffffffffffffffffu, 0x0000562a00079602u, 0xffffffffffffffffu, 0x0000040600079607u,
        0xffffffffffffffffu, 0x0000042200072810u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0x000000e600072810u, 0x00004ef80007560bu, 0x0000010200079708u, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x000007ea0002970au, 0x000055fc00000000u,
        0xffffffffffffffffu, 0x000008060007621fu, 0x0000561800079602u, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x000000f000079602u,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x000007d80007d823u,
        0xffffffffffffffffu, 0x000007f40007560bu, 0xffffffffffffffffu, 0x0000560600079709u,
        0x0000081000079707u, 0x0000562200079602u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0x0000041a00079602u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0x000000de0032621au, 0x00004ef000079725u, 0x000000fa0007281eu, 0xffffffffffffffffu,
        0x000007c60007281eu, 0xffffffffffffffffu, 0x000007e200079805u, 0x000055f40007521au,
        0xffffffffffffffffu, 0x000007fe00079707u, 0x0000561000079602u, 0xffffffffffffffffu,
        0x0000562c00079602u, 0xffffffffffffffffu, 0x000004080007281eu, 0xffffffffffffffffu,
        0x0000042400075810u, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x000000e800576415u,
        0x00004efa0007560bu, 0x000001040007960du, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0x000007ec00079607u, 0x000055fe0007560bu, 0xffffffffffffffffu,
        0x0000080800079607u, 0x0000561a00079602u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0x0000041200075815u, 0xffffffffffffffffu, 0xffffffffffffffffu,
    };
    static const struct derrno_index_ table = {
        dense, sparse, 0, -1, 0x37070613u, 109, 24, 0};
    return derrno_sparse_(&table, native);
}

// Returns the verdict for a number in the gai domain, using an inline lookup.
static inline derrno_verdict derrno_gai_classify(int32_t native) {
    static const uint32_t dense[11] = {
        0x00019604u, 0x00079801u, 0x00079221u, 0x0003560bu, 0x0001560bu, 0x00019707u, 0x00019707u,
        0x0003560bu, 0x0003571au, 0x0003521au, 0x8000a801u,
    };
    static const uint64_t sparse[16] = {
        0x0000000000000000u, 0xffffffffffffffffu, 0xffffff3800012910u, 0xffffffffffffffffu,
        0xffffff3200000000u, 0xfffffffe00019602u, 0x000007d400019707u, 0xffffffffffffffffu,
        0xffffff360001181eu, 0xffffffffffffffffu, 0xffffff300001111eu, 0xfffffffc0003560bu,
        0x000007d200019602u, 0xffffffffffffffffu, 0xffffff3400015810u, 0xffffff2e00019602u,
    };
    static const struct derrno_index_ table = {
        dense, sparse, -12, -1, 0xa35d2623u, 10, 28, 0};
    return derrno_sparse_(&table, native);
}
// END lookup

#ifdef __cplusplus
extern "C" {
#endif // __cplusplus

// Returns the code for the result of getaddrinfo() or getnameinfo(). An unknown number is returned
// unchanged, in domain 0.
struct derrno_status derrno_from_gai(int rc);

#ifdef __cplusplus
}  // extern "C"
#endif  // __cplusplus

#ifdef __has_include // a freestanding build may have no <errno.h>
#if __has_include(<errno.h>)
#include <errno.h>
#endif
#else
#include <errno.h>
#endif

// Internal: converts a positive errno value on the target platform to the Linux value, which
// derrno's table uses. Returns 0 if there is none.
static inline int32_t derrno_errno_translate_(uint32_t error) {
#if !defined(ENOTCONN) || \
    (ENOTCONN == DERRNO_ERRNO_ENOTCONN && ETIMEDOUT == DERRNO_ERRNO_ETIMEDOUT && \
     EAGAIN == DERRNO_ERRNO_EAGAIN && !defined(__NuttX__))
    const uint32_t linux_limit = 600; // the table's higher numbers are not Linux's
#if defined(EDEADLOCK) && EDEADLOCK != DERRNO_ERRNO_EDEADLK // PowerPC
    if (error == EDEADLOCK) return DERRNO_ERRNO_EDEADLK;
#endif
    return error < linux_limit ? DERRNO_CAST(int32_t, error) : 0;
#else
    // Compilers turn each of these dense switch statements into a table.
#ifdef _WIN32
// vendor: if winsock
    switch (error) { // WSAGetLastError()
    case 6: return DERRNO_ERRNO_EBADF;
    case 8: return DERRNO_ERRNO_ENOMEM;
    case 87: return DERRNO_ERRNO_EINVAL;
    case 995: return DERRNO_ERRNO_WSA_OPERATION_ABORTED;
    case 996: return DERRNO_ERRNO_WSA_IO_INCOMPLETE;
    case 997: return DERRNO_ERRNO_WSA_IO_PENDING;
    case 10004: return DERRNO_ERRNO_EINTR;
    case 10009: return DERRNO_ERRNO_EBADF;
    case 10013: return DERRNO_ERRNO_EACCES;
    case 10014: return DERRNO_ERRNO_EFAULT;
    case 10022: return DERRNO_ERRNO_EINVAL;
    case 10024: return DERRNO_ERRNO_EMFILE;
    case 10035: return DERRNO_ERRNO_EAGAIN;
    case 10036: return DERRNO_ERRNO_EINPROGRESS;
    case 10037: return DERRNO_ERRNO_EALREADY;
    case 10038: return DERRNO_ERRNO_ENOTSOCK;
    case 10039: return DERRNO_ERRNO_EDESTADDRREQ;
    case 10040: return DERRNO_ERRNO_EMSGSIZE;
    case 10041: return DERRNO_ERRNO_EPROTOTYPE;
    case 10042: return DERRNO_ERRNO_ENOPROTOOPT;
    case 10043: return DERRNO_ERRNO_EPROTONOSUPPORT;
    case 10044: return DERRNO_ERRNO_ESOCKTNOSUPPORT;
    case 10045: return DERRNO_ERRNO_ENOTSUP;
    case 10046: return DERRNO_ERRNO_EPFNOSUPPORT;
    case 10047: return DERRNO_ERRNO_EAFNOSUPPORT;
    case 10048: return DERRNO_ERRNO_EADDRINUSE;
    case 10049: return DERRNO_ERRNO_EADDRNOTAVAIL;
    case 10050: return DERRNO_ERRNO_ENETDOWN;
    case 10051: return DERRNO_ERRNO_ENETUNREACH;
    case 10052: return DERRNO_ERRNO_ENETRESET;
    case 10053: return DERRNO_ERRNO_ECONNABORTED;
    case 10054: return DERRNO_ERRNO_ECONNRESET;
    case 10055: return DERRNO_ERRNO_ENOBUFS;
    case 10056: return DERRNO_ERRNO_EISCONN;
    case 10057: return DERRNO_ERRNO_ENOTCONN;
    case 10058: return DERRNO_ERRNO_ESHUTDOWN;
    case 10059: return DERRNO_ERRNO_ETOOMANYREFS;
    case 10060: return DERRNO_ERRNO_ETIMEDOUT;
    case 10061: return DERRNO_ERRNO_ECONNREFUSED;
    case 10062: return DERRNO_ERRNO_ELOOP;
    case 10063: return DERRNO_ERRNO_ENAMETOOLONG;
    case 10064: return DERRNO_ERRNO_EHOSTDOWN;
    case 10065: return DERRNO_ERRNO_EHOSTUNREACH;
    case 10066: return DERRNO_ERRNO_ENOTEMPTY;
    case 10067: return DERRNO_ERRNO_EPROCLIM;
    case 10068: return DERRNO_ERRNO_EUSERS;
    case 10069: return DERRNO_ERRNO_EDQUOT;
    case 10070: return DERRNO_ERRNO_ESTALE;
    case 10071: return DERRNO_ERRNO_EREMOTE;
    case 10091: return DERRNO_ERRNO_WSASYSNOTREADY;
    case 10092: return DERRNO_ERRNO_WSAVERNOTSUPPORTED;
    case 10093: return DERRNO_ERRNO_WSANOTINITIALISED;
    case 10101: return DERRNO_ERRNO_WSAEDISCON;
    case 10102: return DERRNO_ERRNO_WSAENOMORE;
    case 10103: return DERRNO_ERRNO_WSAECANCELLED;
    case 10104: return DERRNO_ERRNO_WSAEINVALIDPROCTABLE;
    case 10105: return DERRNO_ERRNO_WSAEINVALIDPROVIDER;
    case 10106: return DERRNO_ERRNO_WSAEPROVIDERFAILEDINIT;
    case 10107: return DERRNO_ERRNO_WSASYSCALLFAILURE;
    case 10108: return DERRNO_ERRNO_WSASERVICE_NOT_FOUND;
    case 10109: return DERRNO_ERRNO_WSATYPE_NOT_FOUND;
    case 10110: return DERRNO_ERRNO_WSA_E_NO_MORE;
    case 10111: return DERRNO_ERRNO_WSA_E_CANCELLED;
    case 10112: return DERRNO_ERRNO_WSAEREFUSED;
    case 11001: return DERRNO_ERRNO_WSAHOST_NOT_FOUND;
    case 11002: return DERRNO_ERRNO_WSATRY_AGAIN;
    case 11003: return DERRNO_ERRNO_WSANO_RECOVERY;
    case 11004: return DERRNO_ERRNO_WSANO_DATA;
    case 11005: return DERRNO_ERRNO_WSA_QOS_RECEIVERS;
    case 11006: return DERRNO_ERRNO_WSA_QOS_SENDERS;
    case 11007: return DERRNO_ERRNO_WSA_QOS_NO_SENDERS;
    case 11008: return DERRNO_ERRNO_WSA_QOS_NO_RECEIVERS;
    case 11009: return DERRNO_ERRNO_WSA_QOS_REQUEST_CONFIRMED;
    case 11010: return DERRNO_ERRNO_WSA_QOS_ADMISSION_FAILURE;
    case 11011: return DERRNO_ERRNO_WSA_QOS_POLICY_FAILURE;
    case 11012: return DERRNO_ERRNO_WSA_QOS_BAD_STYLE;
    case 11013: return DERRNO_ERRNO_WSA_QOS_BAD_OBJECT;
    case 11014: return DERRNO_ERRNO_WSA_QOS_TRAFFIC_CTRL_ERROR;
    case 11015: return DERRNO_ERRNO_WSA_QOS_GENERIC_ERROR;
    case 11016: return DERRNO_ERRNO_WSA_QOS_ESERVICETYPE;
    case 11017: return DERRNO_ERRNO_WSA_QOS_EFLOWSPEC;
    case 11018: return DERRNO_ERRNO_WSA_QOS_EPROVSPECBUF;
    case 11019: return DERRNO_ERRNO_WSA_QOS_EFILTERSTYLE;
    case 11020: return DERRNO_ERRNO_WSA_QOS_EFILTERTYPE;
    case 11021: return DERRNO_ERRNO_WSA_QOS_EFILTERCOUNT;
    case 11022: return DERRNO_ERRNO_WSA_QOS_EOBJLENGTH;
    case 11023: return DERRNO_ERRNO_WSA_QOS_EFLOWCOUNT;
    case 11024: return DERRNO_ERRNO_WSA_QOS_EUNKNOWNPSOBJ;
    case 11025: return DERRNO_ERRNO_WSA_QOS_EPOLICYOBJ;
    case 11026: return DERRNO_ERRNO_WSA_QOS_EFLOWDESC;
    case 11027: return DERRNO_ERRNO_WSA_QOS_EPSFLOWSPEC;
    case 11028: return DERRNO_ERRNO_WSA_QOS_EPSFILTERSPEC;
    case 11029: return DERRNO_ERRNO_WSA_QOS_ESDMODEOBJ;
    case 11030: return DERRNO_ERRNO_WSA_QOS_ESHAPERATEOBJ;
    case 11031: return DERRNO_ERRNO_WSA_QOS_RESERVED_PETYPE;
    default: break;
    }
// vendor: else
// vendor: add #error "Winsock's codes are not vendored; add --port=windows"
// vendor: end
#endif
    switch (error) {
#if defined(EPERM)
    case EPERM: return DERRNO_ERRNO_EPERM;
#endif
#if defined(ENOENT)
    case ENOENT: return DERRNO_ERRNO_ENOENT;
#endif
#if defined(ENOFILE) && (!defined(ENOENT) || ENOFILE != ENOENT)
    case ENOFILE: return DERRNO_ERRNO_ENOENT;
#endif
#if defined(ESRCH)
    case ESRCH: return DERRNO_ERRNO_ESRCH;
#endif
#if defined(EINTR)
    case EINTR: return DERRNO_ERRNO_EINTR;
#endif
#if defined(EIO)
    case EIO: return DERRNO_ERRNO_EIO;
#endif
#if defined(ENXIO)
    case ENXIO: return DERRNO_ERRNO_ENXIO;
#endif
#if defined(E2BIG)
    case E2BIG: return DERRNO_ERRNO_E2BIG;
#endif
#if defined(ENOEXEC)
    case ENOEXEC: return DERRNO_ERRNO_ENOEXEC;
#endif
#if defined(EBADF)
    case EBADF: return DERRNO_ERRNO_EBADF;
#endif
#if defined(ECHILD)
    case ECHILD: return DERRNO_ERRNO_ECHILD;
#endif
#if defined(EAGAIN)
    case EAGAIN: return DERRNO_ERRNO_EAGAIN;
#endif
#if defined(EWOULDBLOCK) && (!defined(EAGAIN) || EWOULDBLOCK != EAGAIN)
    case EWOULDBLOCK: return DERRNO_ERRNO_EAGAIN;
#endif
#if defined(ENOMEM)
    case ENOMEM: return DERRNO_ERRNO_ENOMEM;
#endif
#if defined(EACCES)
    case EACCES: return DERRNO_ERRNO_EACCES;
#endif
#if defined(EFAULT)
    case EFAULT: return DERRNO_ERRNO_EFAULT;
#endif
#if defined(ENOTBLK)
    case ENOTBLK: return DERRNO_ERRNO_ENOTBLK;
#endif
#if defined(EBUSY)
    case EBUSY: return DERRNO_ERRNO_EBUSY;
#endif
#if defined(EEXIST)
    case EEXIST: return DERRNO_ERRNO_EEXIST;
#endif
#if defined(EXDEV)
    case EXDEV: return DERRNO_ERRNO_EXDEV;
#endif
#if defined(ENODEV)
    case ENODEV: return DERRNO_ERRNO_ENODEV;
#endif
#if defined(ENOTDIR)
    case ENOTDIR: return DERRNO_ERRNO_ENOTDIR;
#endif
#if defined(EISDIR)
    case EISDIR: return DERRNO_ERRNO_EISDIR;
#endif
#if defined(EINVAL)
    case EINVAL: return DERRNO_ERRNO_EINVAL;
#endif
#if defined(ENFILE)
    case ENFILE: return DERRNO_ERRNO_ENFILE;
#endif
#if defined(EMFILE)
    case EMFILE: return DERRNO_ERRNO_EMFILE;
#endif
#if defined(ENOTTY)
    case ENOTTY: return DERRNO_ERRNO_ENOTTY;
#endif
#if defined(ETXTBSY)
    case ETXTBSY: return DERRNO_ERRNO_ETXTBSY;
#endif
#if defined(EFBIG)
    case EFBIG: return DERRNO_ERRNO_EFBIG;
#endif
#if defined(ENOSPC)
    case ENOSPC: return DERRNO_ERRNO_ENOSPC;
#endif
#if defined(ESPIPE)
    case ESPIPE: return DERRNO_ERRNO_ESPIPE;
#endif
#if defined(EROFS)
    case EROFS: return DERRNO_ERRNO_EROFS;
#endif
#if defined(EMLINK)
    case EMLINK: return DERRNO_ERRNO_EMLINK;
#endif
#if defined(EPIPE)
    case EPIPE: return DERRNO_ERRNO_EPIPE;
#endif
#if defined(EDOM)
    case EDOM: return DERRNO_ERRNO_EDOM;
#endif
#if defined(ERANGE)
    case ERANGE: return DERRNO_ERRNO_ERANGE;
#endif
#if defined(EDEADLK)
    case EDEADLK: return DERRNO_ERRNO_EDEADLK;
#endif
#if defined(EDEADLOCK) && (!defined(EDEADLK) || EDEADLOCK != EDEADLK)
    case EDEADLOCK: return DERRNO_ERRNO_EDEADLK;
#endif
#if defined(ENAMETOOLONG)
    case ENAMETOOLONG: return DERRNO_ERRNO_ENAMETOOLONG;
#endif
#if defined(ENOLCK)
    case ENOLCK: return DERRNO_ERRNO_ENOLCK;
#endif
#if defined(ENOSYS)
    case ENOSYS: return DERRNO_ERRNO_ENOSYS;
#endif
#if defined(ENOTEMPTY) && (!defined(EEXIST) || ENOTEMPTY != EEXIST)
    case ENOTEMPTY: return DERRNO_ERRNO_ENOTEMPTY;
#endif
#if defined(ELOOP)
    case ELOOP: return DERRNO_ERRNO_ELOOP;
#endif
#if defined(ENOMSG)
    case ENOMSG: return DERRNO_ERRNO_ENOMSG;
#endif
#if defined(EIDRM)
    case EIDRM: return DERRNO_ERRNO_EIDRM;
#endif
#if defined(ECHRNG)
    case ECHRNG: return DERRNO_ERRNO_ECHRNG;
#endif
#if defined(EL2NSYNC)
    case EL2NSYNC: return DERRNO_ERRNO_EL2NSYNC;
#endif
#if defined(EL3HLT)
    case EL3HLT: return DERRNO_ERRNO_EL3HLT;
#endif
#if defined(EL3RST)
    case EL3RST: return DERRNO_ERRNO_EL3RST;
#endif
#if defined(ELNRNG)
    case ELNRNG: return DERRNO_ERRNO_ELNRNG;
#endif
#if defined(EUNATCH)
    case EUNATCH: return DERRNO_ERRNO_EUNATCH;
#endif
#if defined(ENOCSI)
    case ENOCSI: return DERRNO_ERRNO_ENOCSI;
#endif
#if defined(EL2HLT)
    case EL2HLT: return DERRNO_ERRNO_EL2HLT;
#endif
#if defined(EBADE)
    case EBADE: return DERRNO_ERRNO_EBADE;
#endif
#if defined(EBADR)
    case EBADR: return DERRNO_ERRNO_EBADR;
#endif
#if defined(EXFULL)
    case EXFULL: return DERRNO_ERRNO_EXFULL;
#endif
#if defined(ENOANO)
    case ENOANO: return DERRNO_ERRNO_ENOANO;
#endif
#if defined(EBADRQC)
    case EBADRQC: return DERRNO_ERRNO_EBADRQC;
#endif
#if defined(EBADSLT)
    case EBADSLT: return DERRNO_ERRNO_EBADSLT;
#endif
#if defined(EBFONT)
    case EBFONT: return DERRNO_ERRNO_EBFONT;
#endif
#if defined(ENOSTR)
    case ENOSTR: return DERRNO_ERRNO_ENOSTR;
#endif
#if defined(ENODATA)
    case ENODATA: return DERRNO_ERRNO_ENODATA;
#endif
#if defined(ETIME)
    case ETIME: return DERRNO_ERRNO_ETIME;
#endif
#if defined(ENOSR)
    case ENOSR: return DERRNO_ERRNO_ENOSR;
#endif
#if defined(ENONET)
    case ENONET: return DERRNO_ERRNO_ENONET;
#endif
#if defined(ENOPKG)
    case ENOPKG: return DERRNO_ERRNO_ENOPKG;
#endif
#if defined(EREMOTE)
    case EREMOTE: return DERRNO_ERRNO_EREMOTE;
#endif
#if defined(ENOLINK)
    case ENOLINK: return DERRNO_ERRNO_ENOLINK;
#endif
#if defined(EADV)
    case EADV: return DERRNO_ERRNO_EADV;
#endif
#if defined(ESRMNT)
    case ESRMNT: return DERRNO_ERRNO_ESRMNT;
#endif
#if defined(ECOMM)
    case ECOMM: return DERRNO_ERRNO_ECOMM;
#endif
#if defined(EPROTO)
    case EPROTO: return DERRNO_ERRNO_EPROTO;
#endif
#if defined(EMULTIHOP)
    case EMULTIHOP: return DERRNO_ERRNO_EMULTIHOP;
#endif
#if defined(EDOTDOT)
    case EDOTDOT: return DERRNO_ERRNO_EDOTDOT;
#endif
#if defined(EBADMSG)
    case EBADMSG: return DERRNO_ERRNO_EBADMSG;
#endif
#if defined(EOVERFLOW)
    case EOVERFLOW: return DERRNO_ERRNO_EOVERFLOW;
#endif
#if defined(ENOTUNIQ)
    case ENOTUNIQ: return DERRNO_ERRNO_ENOTUNIQ;
#endif
#if defined(EBADFD)
    case EBADFD: return DERRNO_ERRNO_EBADFD;
#endif
#if defined(EREMCHG)
    case EREMCHG: return DERRNO_ERRNO_EREMCHG;
#endif
#if defined(ELIBACC)
    case ELIBACC: return DERRNO_ERRNO_ELIBACC;
#endif
#if defined(ELIBBAD)
    case ELIBBAD: return DERRNO_ERRNO_ELIBBAD;
#endif
#if defined(ELIBSCN)
    case ELIBSCN: return DERRNO_ERRNO_ELIBSCN;
#endif
#if defined(ELIBMAX)
    case ELIBMAX: return DERRNO_ERRNO_ELIBMAX;
#endif
#if defined(ELIBEXEC)
    case ELIBEXEC: return DERRNO_ERRNO_ELIBEXEC;
#endif
#if defined(EILSEQ)
    case EILSEQ: return DERRNO_ERRNO_EILSEQ;
#endif
#if defined(ERESTART)
    case ERESTART: return DERRNO_ERRNO_ERESTART;
#endif
#if defined(ESTRPIPE)
    case ESTRPIPE: return DERRNO_ERRNO_ESTRPIPE;
#endif
#if defined(EUSERS)
    case EUSERS: return DERRNO_ERRNO_EUSERS;
#endif
#if defined(ENOTSOCK)
    case ENOTSOCK: return DERRNO_ERRNO_ENOTSOCK;
#endif
#if defined(EDESTADDRREQ)
    case EDESTADDRREQ: return DERRNO_ERRNO_EDESTADDRREQ;
#endif
#if defined(EMSGSIZE)
    case EMSGSIZE: return DERRNO_ERRNO_EMSGSIZE;
#endif
#if defined(EPROTOTYPE)
    case EPROTOTYPE: return DERRNO_ERRNO_EPROTOTYPE;
#endif
#if defined(ENOPROTOOPT)
    case ENOPROTOOPT: return DERRNO_ERRNO_ENOPROTOOPT;
#endif
#if defined(EPROTONOSUPPORT)
    case EPROTONOSUPPORT: return DERRNO_ERRNO_EPROTONOSUPPORT;
#endif
#if defined(ESOCKTNOSUPPORT)
    case ESOCKTNOSUPPORT: return DERRNO_ERRNO_ESOCKTNOSUPPORT;
#endif
#if defined(ENOTSUP)
    case ENOTSUP: return DERRNO_ERRNO_ENOTSUP;
#endif
#if defined(EOPNOTSUPP) && (!defined(ENOTSUP) || EOPNOTSUPP != ENOTSUP)
    case EOPNOTSUPP: return DERRNO_ERRNO_ENOTSUP;
#endif
#if defined(EPFNOSUPPORT)
    case EPFNOSUPPORT: return DERRNO_ERRNO_EPFNOSUPPORT;
#endif
#if defined(EAFNOSUPPORT)
    case EAFNOSUPPORT: return DERRNO_ERRNO_EAFNOSUPPORT;
#endif
#if defined(EADDRINUSE)
    case EADDRINUSE: return DERRNO_ERRNO_EADDRINUSE;
#endif
#if defined(EADDRNOTAVAIL)
    case EADDRNOTAVAIL: return DERRNO_ERRNO_EADDRNOTAVAIL;
#endif
#if defined(ENETDOWN)
    case ENETDOWN: return DERRNO_ERRNO_ENETDOWN;
#endif
#if defined(ENETUNREACH)
    case ENETUNREACH: return DERRNO_ERRNO_ENETUNREACH;
#endif
#if defined(ENETRESET)
    case ENETRESET: return DERRNO_ERRNO_ENETRESET;
#endif
#if defined(ECONNABORTED)
    case ECONNABORTED: return DERRNO_ERRNO_ECONNABORTED;
#endif
#if defined(ECONNRESET)
    case ECONNRESET: return DERRNO_ERRNO_ECONNRESET;
#endif
#if defined(ENOBUFS)
    case ENOBUFS: return DERRNO_ERRNO_ENOBUFS;
#endif
#if defined(EISCONN)
    case EISCONN: return DERRNO_ERRNO_EISCONN;
#endif
#if defined(ENOTCONN)
    case ENOTCONN: return DERRNO_ERRNO_ENOTCONN;
#endif
#if defined(ESHUTDOWN)
    case ESHUTDOWN: return DERRNO_ERRNO_ESHUTDOWN;
#endif
#if defined(ETOOMANYREFS)
    case ETOOMANYREFS: return DERRNO_ERRNO_ETOOMANYREFS;
#endif
#if defined(ETIMEDOUT)
    case ETIMEDOUT: return DERRNO_ERRNO_ETIMEDOUT;
#endif
#if defined(ECONNREFUSED)
    case ECONNREFUSED: return DERRNO_ERRNO_ECONNREFUSED;
#endif
#if defined(EREFUSED) && (!defined(ECONNREFUSED) || EREFUSED != ECONNREFUSED)
    case EREFUSED: return DERRNO_ERRNO_ECONNREFUSED;
#endif
#if defined(EHOSTDOWN)
    case EHOSTDOWN: return DERRNO_ERRNO_EHOSTDOWN;
#endif
#if defined(EHOSTUNREACH)
    case EHOSTUNREACH: return DERRNO_ERRNO_EHOSTUNREACH;
#endif
#if defined(EALREADY)
    case EALREADY: return DERRNO_ERRNO_EALREADY;
#endif
#if defined(EINPROGRESS)
    case EINPROGRESS: return DERRNO_ERRNO_EINPROGRESS;
#endif
#if defined(ESTALE)
    case ESTALE: return DERRNO_ERRNO_ESTALE;
#endif
#if defined(EUCLEAN)
    case EUCLEAN: return DERRNO_ERRNO_EUCLEAN;
#endif
#if defined(ENOTNAM)
    case ENOTNAM: return DERRNO_ERRNO_ENOTNAM;
#endif
#if defined(ENAVAIL)
    case ENAVAIL: return DERRNO_ERRNO_ENAVAIL;
#endif
#if defined(EISNAM)
    case EISNAM: return DERRNO_ERRNO_EISNAM;
#endif
#if defined(EREMOTEIO)
    case EREMOTEIO: return DERRNO_ERRNO_EREMOTEIO;
#endif
#if defined(EDQUOT)
    case EDQUOT: return DERRNO_ERRNO_EDQUOT;
#endif
#if defined(ENOMEDIUM)
    case ENOMEDIUM: return DERRNO_ERRNO_ENOMEDIUM;
#endif
#if defined(EMEDIUMTYPE)
    case EMEDIUMTYPE: return DERRNO_ERRNO_EMEDIUMTYPE;
#endif
#if defined(ECANCELED)
    case ECANCELED: return DERRNO_ERRNO_ECANCELED;
#endif
#if defined(ECANCELLED) && (!defined(ECANCELED) || ECANCELLED != ECANCELED)
    case ECANCELLED: return DERRNO_ERRNO_ECANCELED;
#endif
#if defined(ENOKEY)
    case ENOKEY: return DERRNO_ERRNO_ENOKEY;
#endif
#if defined(EKEYEXPIRED)
    case EKEYEXPIRED: return DERRNO_ERRNO_EKEYEXPIRED;
#endif
#if defined(EKEYREVOKED)
    case EKEYREVOKED: return DERRNO_ERRNO_EKEYREVOKED;
#endif
#if defined(EKEYREJECTED)
    case EKEYREJECTED: return DERRNO_ERRNO_EKEYREJECTED;
#endif
#if defined(EOWNERDEAD)
    case EOWNERDEAD: return DERRNO_ERRNO_EOWNERDEAD;
#endif
#if defined(ENOTRECOVERABLE)
    case ENOTRECOVERABLE: return DERRNO_ERRNO_ENOTRECOVERABLE;
#endif
#if defined(ERFKILL)
    case ERFKILL: return DERRNO_ERRNO_ERFKILL;
#endif
#if defined(EHWPOISON)
    case EHWPOISON: return DERRNO_ERRNO_EHWPOISON;
#endif
#if defined(ERESTARTSYS)
    case ERESTARTSYS: return DERRNO_ERRNO_ERESTARTSYS;
#endif
#if defined(ERESTARTNOINTR)
    case ERESTARTNOINTR: return DERRNO_ERRNO_ERESTARTNOINTR;
#endif
#if defined(ERESTARTNOHAND)
    case ERESTARTNOHAND: return DERRNO_ERRNO_ERESTARTNOHAND;
#endif
#if defined(ENOIOCTLCMD)
    case ENOIOCTLCMD: return DERRNO_ERRNO_ENOIOCTLCMD;
#endif
#if defined(ERESTART_RESTARTBLOCK)
    case ERESTART_RESTARTBLOCK: return DERRNO_ERRNO_ERESTART_RESTARTBLOCK;
#endif
#if defined(EPROBE_DEFER)
    case EPROBE_DEFER: return DERRNO_ERRNO_EPROBE_DEFER;
#endif
#if defined(EOPENSTALE)
    case EOPENSTALE: return DERRNO_ERRNO_EOPENSTALE;
#endif
#if defined(ENOPARAM)
    case ENOPARAM: return DERRNO_ERRNO_ENOPARAM;
#endif
#if defined(EBADHANDLE)
    case EBADHANDLE: return DERRNO_ERRNO_EBADHANDLE;
#endif
#if defined(ENOTSYNC)
    case ENOTSYNC: return DERRNO_ERRNO_ENOTSYNC;
#endif
#if defined(EBADCOOKIE)
    case EBADCOOKIE: return DERRNO_ERRNO_EBADCOOKIE;
#endif
#if defined(ENOTSUPP)
    case ENOTSUPP: return DERRNO_ERRNO_ENOTSUPP;
#endif
#if defined(ETOOSMALL)
    case ETOOSMALL: return DERRNO_ERRNO_ETOOSMALL;
#endif
#if defined(ESERVERFAULT)
    case ESERVERFAULT: return DERRNO_ERRNO_ESERVERFAULT;
#endif
#if defined(EBADTYPE)
    case EBADTYPE: return DERRNO_ERRNO_EBADTYPE;
#endif
#if defined(EJUKEBOX)
    case EJUKEBOX: return DERRNO_ERRNO_EJUKEBOX;
#endif
#if defined(EIOCBQUEUED)
    case EIOCBQUEUED: return DERRNO_ERRNO_EIOCBQUEUED;
#endif
#if defined(ERECALLCONFLICT)
    case ERECALLCONFLICT: return DERRNO_ERRNO_ERECALLCONFLICT;
#endif
#if defined(ENOGRACE)
    case ENOGRACE: return DERRNO_ERRNO_ENOGRACE;
#endif
#if defined(EAUTH)
    case EAUTH: return DERRNO_ERRNO_EAUTH;
#endif
#if defined(EBADARCH)
    case EBADARCH: return DERRNO_ERRNO_EBADARCH;
#endif
#if defined(EBADEXEC)
    case EBADEXEC: return DERRNO_ERRNO_EBADEXEC;
#endif
#if defined(EBADMACHO)
    case EBADMACHO: return DERRNO_ERRNO_EBADMACHO;
#endif
#if defined(EBADRPC)
    case EBADRPC: return DERRNO_ERRNO_EBADRPC;
#endif
#if defined(ECAPMODE)
    case ECAPMODE: return DERRNO_ERRNO_ECAPMODE;
#endif
#if defined(ECASECLASH)
    case ECASECLASH: return DERRNO_ERRNO_ECASECLASH;
#endif
#if defined(EDEVERR)
    case EDEVERR: return DERRNO_ERRNO_EDEVERR;
#endif
#if defined(EDOOFUS)
    case EDOOFUS: return DERRNO_ERRNO_EDOOFUS;
#endif
#if defined(EFTYPE)
    case EFTYPE: return DERRNO_ERRNO_EFTYPE;
#endif
#if defined(EINIT)
    case EINIT: return DERRNO_ERRNO_EINIT;
#endif
#if defined(EINTEGRITY)
    case EINTEGRITY: return DERRNO_ERRNO_EINTEGRITY;
#endif
#if defined(EIPSEC)
    case EIPSEC: return DERRNO_ERRNO_EIPSEC;
#endif
#if defined(ELBIN)
    case ELBIN: return DERRNO_ERRNO_ELBIN;
#endif
#if defined(ENEEDAUTH)
    case ENEEDAUTH: return DERRNO_ERRNO_ENEEDAUTH;
#endif
#if defined(ENMFILE)
    case ENMFILE: return DERRNO_ERRNO_ENMFILE;
#endif
#if defined(ENOATTR) && (!defined(ENODATA) || ENOATTR != ENODATA)
    case ENOATTR: return DERRNO_ERRNO_ENOATTR;
#endif
#if defined(ENOPOLICY)
    case ENOPOLICY: return DERRNO_ERRNO_ENOPOLICY;
#endif
#if defined(ENOSHARE)
    case ENOSHARE: return DERRNO_ERRNO_ENOSHARE;
#endif
#if defined(ENOSYM)
    case ENOSYM: return DERRNO_ERRNO_ENOSYM;
#endif
#if defined(ENOTCAPABLE)
    case ENOTCAPABLE: return DERRNO_ERRNO_ENOTCAPABLE;
#endif
#if defined(EPROCLIM)
    case EPROCLIM: return DERRNO_ERRNO_EPROCLIM;
#endif
#if defined(EPROCUNAVAIL)
    case EPROCUNAVAIL: return DERRNO_ERRNO_EPROCUNAVAIL;
#endif
#if defined(EPROGMISMATCH)
    case EPROGMISMATCH: return DERRNO_ERRNO_EPROGMISMATCH;
#endif
#if defined(EPROGUNAVAIL)
    case EPROGUNAVAIL: return DERRNO_ERRNO_EPROGUNAVAIL;
#endif
#if defined(EPWROFF)
    case EPWROFF: return DERRNO_ERRNO_EPWROFF;
#endif
#if defined(EQFULL)
    case EQFULL: return DERRNO_ERRNO_EQFULL;
#endif
#if defined(EREMDEV)
    case EREMDEV: return DERRNO_ERRNO_EREMDEV;
#endif
#if defined(EREMOTERELEASE)
    case EREMOTERELEASE: return DERRNO_ERRNO_EREMOTERELEASE;
#endif
#if defined(ERPCMISMATCH)
    case ERPCMISMATCH: return DERRNO_ERRNO_ERPCMISMATCH;
#endif
#if defined(ERREMOTE)
    case ERREMOTE: return DERRNO_ERRNO_ERREMOTE;
#endif
#if defined(ESHLIBVERS)
    case ESHLIBVERS: return DERRNO_ERRNO_ESHLIBVERS;
#endif
    default: return 0;
    }
#endif
}

// Internal: returns the native number for derrno_from_errno(). Without the attribute, -Os adds a
// call to each of its two users.
#ifdef __GNUC__
__attribute__((always_inline))
#endif
static inline int32_t derrno_errno_native_(int32_t error) {
    const uint32_t bits = DERRNO_CAST(uint32_t, error);
    const int32_t known = derrno_errno_translate_(error < 0 ? 0u - bits : bits);
    if (known != 0 && error != -1) return known;
    if (error == 0) return DERRNO_ERRNO_NO_RESPONSE;
    return error < 0 ? error : -error;
}

// Returns the code for a call that failed with this errno value, which may be negated. On Windows,
// the result of WSAGetLastError() is also accepted. A value that <errno.h> does not define becomes
// an unlisted code with a negative number.
//
//     struct derrno_status status = fsync(fd) == 0 ? derrno_ok() : derrno_from_errno(errno);
//
// The result is never a success: 0 maps to derrno_no_response(). The value -1 maps to an unlisted
// code rather than EPERM, because it is usually the call's return value passed by mistake. The code
// describes only the call that failed, not the whole request. Once a request has been sent, report
// a failure to receive its response as derrno_no_response().
static inline struct derrno_status derrno_from_errno(int error) {
    const struct derrno_status status = {DERRNO_DOMAIN_ERRNO, 0, 0, derrno_errno_native_(error)};
    return status;
}

// Like derrno_from_errno(), but for a failed connect(), after which nothing was sent. An
// established connection can report the same errors after it has delivered a request, so they are
// in doubt unless they come from this function.
static inline struct derrno_status derrno_from_connect(int error) {
    const struct derrno_status status = derrno_from_errno(error);
    return derrno_with_facts(derrno_with_context(status, DERRNO_ERRNO_CONTEXT_CONNECT),
                             DERRNO_FACT_NOT_SENT);
}

// Returns the verdict for derrno_from_errno(error), using an inline lookup.
static inline derrno_verdict derrno_errno_classify(int error) {
    return derrno_errno_lookup_(derrno_errno_native_(error));
}

#endif
