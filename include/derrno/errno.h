// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Error codes for errno. Generated from its table; do not edit.
#ifndef DERRNO_SYSTEM_ERRNO_H
#define DERRNO_SYSTEM_ERRNO_H

#include <derrno.h>
#if defined(DERRNO_VENDORED) && !defined(DERRNO_VENDORED_ERRNO)
#error "errno is not vendored; add it to `derrno vendor`"
#endif

#define DERRNO_DOMAIN_ERRNO 17
#define DERRNO_DOMAIN_GAI 18

// Contexts in the errno domain, for use with derrno_with_context().
#define DERRNO_ERRNO_CONTEXT_CONNECT DERRNO_CONTEXT(1) // from connect
#define DERRNO_ERRNO_CONTEXT_CLOSE DERRNO_CONTEXT(2) // from close
#define DERRNO_ERRNO_CONTEXT_FSYNC DERRNO_CONTEXT(3) // from fsync
#define DERRNO_ERRNO_CONTEXT_BIND DERRNO_CONTEXT(6) // from bind or listen
#define DERRNO_ERRNO_CONTEXT_WATCH DERRNO_CONTEXT(7) // from a file watch
#define DERRNO_ERRNO_CONTEXT_WRONG_PORT DERRNO_CONTEXT(8) // from a server that uses another protocol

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

// Returns the verdict for a native number in the errno domain, with no context, using an inline lookup.
static inline derrno_verdict derrno_errno_lookup_(int32_t native) {
    static const derrno_verdict dense[109] = {
        0x00000000u, 0x0007a709u, 0x0087660bu, 0x0007560bu, 0x0007211eu, 0x0007a822u, 0x0007560bu, 0x00079604u,
        0x00079602u, 0x00079805u, 0x0007560bu, 0x0007621fu, 0x0007a221u, 0x0007a709u, 0x00079805u, 0x00079602u,
        0x00075210u, 0x0087660cu, 0x00079607u, 0x0007660bu, 0x00079602u, 0x00079602u, 0x0007a602u, 0x00079221u,
        0x00079221u, 0x00079607u, 0x00075210u, 0x00079604u, 0x0007a721u, 0x00079607u, 0x0007970eu, 0x00079620u,
        0x0032641bu, 0x00079602u, 0x00079603u, 0x0007550fu, 0x00079604u, 0x00079221u, 0x00079707u, 0x0007960du,
        0x00079602u, 0x8000a801u, 0x0007160bu, 0x0007560bu, 0x00079603u, 0x00079825u, 0x00079825u, 0x00079825u,
        0x00079603u, 0x00079707u, 0x00079707u, 0x00079825u, 0x00079825u, 0x00079602u, 0x00079821u, 0x0007560bu,
        0x00079602u, 0x00079602u, 0x8000a801u, 0x0007d823u, 0x00079602u, 0x0007160bu, 0x0007681du, 0x0007a221u,
        0x0002671au, 0x00079707u, 0x00079607u, 0x0032681bu, 0x00079825u, 0x00075810u, 0x0032681bu, 0x0002a824u,
        0x00079607u, 0x00079825u, 0x0007e823u, 0x00079603u, 0x0007560cu, 0x00079805u, 0x0032681bu, 0x0007560bu,
        0x0007d823u, 0x0007d823u, 0x00079620u, 0x00079602u, 0x00079602u, 0x0007211eu, 0x0007a822u, 0x00079720u,
        0x00079805u, 0x00079602u, 0x0007a604u, 0x00079602u, 0x0007a607u, 0x00079707u, 0x00079707u, 0x0007a707u,
        0x00079707u, 0x00079707u, 0x00075210u, 0x0007a70du, 0x0032621au, 0x0032621au, 0x0032641bu, 0x0032641bu,
        0x0032641bu, 0x0007a221u, 0x0007560cu, 0x0032641cu, 0x8000a801u,
    };
    static const uint64_t sparse[256] = {
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x000000f20007a822u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0x000007da0002a824u, 0xffffffffffffffffu, 0x000007f60007560bu, 0xffffffffffffffffu,
        0x0000560800079602u, 0xffffffffffffffffu, 0x0000562400079602u, 0xffffffffffffffffu, 0x000004000007281eu,
        0xffffffffffffffffu, 0x0000041c0007a825u, 0x00004ed60007621au, 0xffffffffffffffffu, 0x000000e00032621au,
        0x00004ef200079725u, 0x000000fc00079708u, 0xffffffffffffffffu, 0x000007c800072910u, 0xffffffffffffffffu,
        0x000007e400079602u, 0x000055f600079725u, 0xffffffffffffffffu, 0x0000080000079707u, 0x0000561200079602u,
        0xffffffffffffffffu, 0x0000562e00079602u, 0xffffffffffffffffu, 0x0000040a00071010u, 0xffffffffffffffffu,
        0x000004260007960du, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x000000ea0007d823u, 0x00004efc0007160bu,
        0x0000010600579825u, 0xffffffffffffffffu, 0x000007d200079708u, 0xffffffffffffffffu, 0x000007ee00079708u,
        0xffffffffffffffffu, 0x000056000007560bu, 0x0000080a0032641bu, 0x0000561c00079602u, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x000004140007650fu, 0xffffffffffffffffu, 0x000000d80032641cu,
        0xffffffffffffffffu, 0x00004eea0032641bu, 0x000000f40007a720u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0x000007dc00079709u, 0xffffffffffffffffu, 0x000007f80007560bu, 0xffffffffffffffffu,
        0x0000560a00079602u, 0xffffffffffffffffu, 0x0000562600079602u, 0xffffffffffffffffu, 0x000004020007281eu,
        0xffffffffffffffffu, 0x0000041e00079707u, 0x00004ed800079707u, 0xffffffffffffffffu, 0x000000e20032621au,
        0x00004ef400079725u, 0x000000fe00079708u, 0xffffffffffffffffu, 0x000007ca00072810u, 0xffffffffffffffffu,
        0x000007e600079825u, 0x000055f80007560bu, 0xffffffffffffffffu, 0x0000080200079707u, 0x0000561400079602u,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000040c00075815u, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x000000ec00079602u, 0x00004efe0007181eu,
        0x000001080007571au, 0xffffffffffffffffu, 0x000007d400079602u, 0xffffffffffffffffu, 0x000007f00007160bu,
        0xffffffffffffffffu, 0x0000560200000000u, 0x0000080c00079707u, 0x0000561e00079602u, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000041600075815u, 0xffffffffffffffffu, 0x000000da00079720u,
        0xffffffffffffffffu, 0x00004eec0007160bu, 0x000000f60007570bu, 0xffffffffffffffffu, 0x000008980032641bu,
        0xffffffffffffffffu, 0x000007de0007560cu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x000007fa00079709u,
        0x0000560c00079825u, 0xffffffffffffffffu, 0x0000562800079602u, 0xffffffffffffffffu, 0x000004040007281eu,
        0xffffffffffffffffu, 0x0000042000076810u, 0x00004eda00079805u, 0xffffffffffffffffu, 0x000000e400072810u,
        0x00004ef60007a825u, 0x0000010000079708u, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0x000007e80007d823u, 0x000055fa00000000u, 0xffffffffffffffffu, 0x000008040007571au, 0x0000561600079602u,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000040e00079602u, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x000000ee0007560bu, 0x00004f0000079709u,
        0x0000010a0007d823u, 0xffffffffffffffffu, 0x000007d60007d823u, 0xffffffffffffffffu, 0x000007f20007160bu,
        0xffffffffffffffffu, 0x0000560400079720u, 0x0000080e00079607u, 0x0000562000079602u, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000041800079707u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0x000000dc0032641du, 0x00004eee0007181eu, 0x000000f800079707u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0x000007e00007a822u, 0x000055f20007560bu, 0xffffffffffffffffu, 0x000007fc0007a221u,
        0x0000560e00079825u, 0xffffffffffffffffu, 0x0000562a00079602u, 0xffffffffffffffffu, 0x0000040600079607u,
        0xffffffffffffffffu, 0x0000042200072810u, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x000000e600072810u,
        0x00004ef80007560bu, 0x0000010200079708u, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0x000007ea0002970au, 0x000055fc00000000u, 0xffffffffffffffffu, 0x000008060007621fu, 0x0000561800079602u,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x000000f000079602u, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x000007d80007d823u, 0xffffffffffffffffu, 0x000007f40007560bu,
        0xffffffffffffffffu, 0x0000560600079709u, 0x0000081000079707u, 0x0000562200079602u, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000041a00079602u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0x000000de0032621au, 0x00004ef000079725u, 0x000000fa0007281eu, 0xffffffffffffffffu, 0x000007c60007281eu,
        0xffffffffffffffffu, 0x000007e200079805u, 0x000055f40007521au, 0xffffffffffffffffu, 0x000007fe00079707u,
        0x0000561000079602u, 0xffffffffffffffffu, 0x0000562c00079602u, 0xffffffffffffffffu, 0x000004080007281eu,
        0xffffffffffffffffu, 0x0000042400075810u, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x000000e800576415u,
        0x00004efa0007560bu, 0x000001040007960du, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0x000007ec00079607u, 0x000055fe0007560bu, 0xffffffffffffffffu, 0x0000080800079607u, 0x0000561a00079602u,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000041200075815u, 0xffffffffffffffffu,
        0xffffffffffffffffu,
    };
    static const struct derrno_index_ table = {dense, sparse, 0, -1, 0x37070613u, 108, 24, 0};
    return derrno_sparse_(&table, native);
}

// Returns the verdict for a native number in the gai domain, with no context, using an inline lookup.
static inline derrno_verdict derrno_gai_classify(int32_t native) {
    static const derrno_verdict dense[11] = {
        0x00019604u, 0x00079801u, 0x00079221u, 0x0003560bu, 0x0001560bu, 0x00019707u, 0x00019707u, 0x0003560bu,
        0x0003571au, 0x0003521au, 0x8000a801u,
    };
    static const uint64_t sparse[16] = {
        0x0000000000000000u, 0xffffffffffffffffu, 0xffffff3800012910u, 0xffffffffffffffffu, 0xffffff3200000000u,
        0xfffffffe00019602u, 0x000007d400019707u, 0xffffffffffffffffu, 0xffffff360001181eu, 0xffffffffffffffffu,
        0xffffff300001111eu, 0xfffffffc0003560bu, 0x000007d200019602u, 0xffffffffffffffffu, 0xffffff3400015810u,
        0xffffff2e00019602u,
    };
    static const struct derrno_index_ table = {dense, sparse, -12, -1, 0xa35d2623u, 10, 28, 0};
    return derrno_sparse_(&table, native);
}
// END lookup

#ifdef __cplusplus
extern "C" {
#endif // __cplusplus

// Returns the code for the result of getaddrinfo() or getnameinfo(). An unknown number is returned
// unchanged, in domain 0.
struct derrno_code derrno_from_gai(int rc);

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
// derrno's table uses.
static inline int32_t derrno_errno_native_(int32_t error) {
#if !defined(ENOTCONN) || (ENOTCONN == 107 && ETIMEDOUT == 110 && EAGAIN == 11 && !defined(__NuttX__))
#if defined(EDEADLOCK) && EDEADLOCK == 58 // PowerPC
    if (error == EDEADLOCK) return DERRNO_ERRNO_EDEADLK;
#endif
    return error < 600 ? error : -error;
#else
    static const uint16_t numbers[][2] = {
#ifdef EPERM
        {EPERM, 1},
#endif
#ifdef ENOENT
        {ENOENT, 2},
#endif
#ifdef ENOFILE
        {ENOFILE, 2},
#endif
#ifdef ESRCH
        {ESRCH, 3},
#endif
#ifdef EINTR
        {EINTR, 4},
#endif
#ifdef EIO
        {EIO, 5},
#endif
#ifdef ENXIO
        {ENXIO, 6},
#endif
#ifdef E2BIG
        {E2BIG, 7},
#endif
#ifdef ENOEXEC
        {ENOEXEC, 8},
#endif
#ifdef EBADF
        {EBADF, 9},
#endif
#ifdef ECHILD
        {ECHILD, 10},
#endif
#ifdef EAGAIN
        {EAGAIN, 11},
#endif
#ifdef EWOULDBLOCK
        {EWOULDBLOCK, 11},
#endif
#ifdef ENOMEM
        {ENOMEM, 12},
#endif
#ifdef EACCES
        {EACCES, 13},
#endif
#ifdef EFAULT
        {EFAULT, 14},
#endif
#ifdef ENOTBLK
        {ENOTBLK, 15},
#endif
#ifdef EBUSY
        {EBUSY, 16},
#endif
#ifdef EEXIST
        {EEXIST, 17},
#endif
#ifdef EXDEV
        {EXDEV, 18},
#endif
#ifdef ENODEV
        {ENODEV, 19},
#endif
#ifdef ENOTDIR
        {ENOTDIR, 20},
#endif
#ifdef EISDIR
        {EISDIR, 21},
#endif
#ifdef EINVAL
        {EINVAL, 22},
#endif
#ifdef ENFILE
        {ENFILE, 23},
#endif
#ifdef EMFILE
        {EMFILE, 24},
#endif
#ifdef ENOTTY
        {ENOTTY, 25},
#endif
#ifdef ETXTBSY
        {ETXTBSY, 26},
#endif
#ifdef EFBIG
        {EFBIG, 27},
#endif
#ifdef ENOSPC
        {ENOSPC, 28},
#endif
#ifdef ESPIPE
        {ESPIPE, 29},
#endif
#ifdef EROFS
        {EROFS, 30},
#endif
#ifdef EMLINK
        {EMLINK, 31},
#endif
#ifdef EPIPE
        {EPIPE, 32},
#endif
#ifdef EDOM
        {EDOM, 33},
#endif
#ifdef ERANGE
        {ERANGE, 34},
#endif
#ifdef EDEADLK
        {EDEADLK, 35},
#endif
#ifdef EDEADLOCK
        {EDEADLOCK, 35},
#endif
#ifdef ENAMETOOLONG
        {ENAMETOOLONG, 36},
#endif
#ifdef ENOLCK
        {ENOLCK, 37},
#endif
#ifdef ENOSYS
        {ENOSYS, 38},
#endif
#ifdef ENOTEMPTY
        {ENOTEMPTY, 39},
#endif
#ifdef ELOOP
        {ELOOP, 40},
#endif
#ifdef ENOMSG
        {ENOMSG, 42},
#endif
#ifdef EIDRM
        {EIDRM, 43},
#endif
#ifdef ECHRNG
        {ECHRNG, 44},
#endif
#ifdef EL2NSYNC
        {EL2NSYNC, 45},
#endif
#ifdef EL3HLT
        {EL3HLT, 46},
#endif
#ifdef EL3RST
        {EL3RST, 47},
#endif
#ifdef ELNRNG
        {ELNRNG, 48},
#endif
#ifdef EUNATCH
        {EUNATCH, 49},
#endif
#ifdef ENOCSI
        {ENOCSI, 50},
#endif
#ifdef EL2HLT
        {EL2HLT, 51},
#endif
#ifdef EBADE
        {EBADE, 52},
#endif
#ifdef EBADR
        {EBADR, 53},
#endif
#ifdef EXFULL
        {EXFULL, 54},
#endif
#ifdef ENOANO
        {ENOANO, 55},
#endif
#ifdef EBADRQC
        {EBADRQC, 56},
#endif
#ifdef EBADSLT
        {EBADSLT, 57},
#endif
#ifdef EBFONT
        {EBFONT, 59},
#endif
#ifdef ENOSTR
        {ENOSTR, 60},
#endif
#ifdef ENODATA
        {ENODATA, 61},
#endif
#ifdef ETIME
        {ETIME, 62},
#endif
#ifdef ENOSR
        {ENOSR, 63},
#endif
#ifdef ENONET
        {ENONET, 64},
#endif
#ifdef ENOPKG
        {ENOPKG, 65},
#endif
#ifdef EREMOTE
        {EREMOTE, 66},
#endif
#ifdef ENOLINK
        {ENOLINK, 67},
#endif
#ifdef EADV
        {EADV, 68},
#endif
#ifdef ESRMNT
        {ESRMNT, 69},
#endif
#ifdef ECOMM
        {ECOMM, 70},
#endif
#ifdef EPROTO
        {EPROTO, 71},
#endif
#ifdef EMULTIHOP
        {EMULTIHOP, 72},
#endif
#ifdef EDOTDOT
        {EDOTDOT, 73},
#endif
#ifdef EBADMSG
        {EBADMSG, 74},
#endif
#ifdef EOVERFLOW
        {EOVERFLOW, 75},
#endif
#ifdef ENOTUNIQ
        {ENOTUNIQ, 76},
#endif
#ifdef EBADFD
        {EBADFD, 77},
#endif
#ifdef EREMCHG
        {EREMCHG, 78},
#endif
#ifdef ELIBACC
        {ELIBACC, 79},
#endif
#ifdef ELIBBAD
        {ELIBBAD, 80},
#endif
#ifdef ELIBSCN
        {ELIBSCN, 81},
#endif
#ifdef ELIBMAX
        {ELIBMAX, 82},
#endif
#ifdef ELIBEXEC
        {ELIBEXEC, 83},
#endif
#ifdef EILSEQ
        {EILSEQ, 84},
#endif
#ifdef ERESTART
        {ERESTART, 85},
#endif
#ifdef ESTRPIPE
        {ESTRPIPE, 86},
#endif
#ifdef EUSERS
        {EUSERS, 87},
#endif
#ifdef ENOTSOCK
        {ENOTSOCK, 88},
#endif
#ifdef EDESTADDRREQ
        {EDESTADDRREQ, 89},
#endif
#ifdef EMSGSIZE
        {EMSGSIZE, 90},
#endif
#ifdef EPROTOTYPE
        {EPROTOTYPE, 91},
#endif
#ifdef ENOPROTOOPT
        {ENOPROTOOPT, 92},
#endif
#ifdef EPROTONOSUPPORT
        {EPROTONOSUPPORT, 93},
#endif
#ifdef ESOCKTNOSUPPORT
        {ESOCKTNOSUPPORT, 94},
#endif
#ifdef ENOTSUP
        {ENOTSUP, 95},
#endif
#ifdef EOPNOTSUPP
        {EOPNOTSUPP, 95},
#endif
#ifdef EPFNOSUPPORT
        {EPFNOSUPPORT, 96},
#endif
#ifdef EAFNOSUPPORT
        {EAFNOSUPPORT, 97},
#endif
#ifdef EADDRINUSE
        {EADDRINUSE, 98},
#endif
#ifdef EADDRNOTAVAIL
        {EADDRNOTAVAIL, 99},
#endif
#ifdef ENETDOWN
        {ENETDOWN, 100},
#endif
#ifdef ENETUNREACH
        {ENETUNREACH, 101},
#endif
#ifdef ENETRESET
        {ENETRESET, 102},
#endif
#ifdef ECONNABORTED
        {ECONNABORTED, 103},
#endif
#ifdef ECONNRESET
        {ECONNRESET, 104},
#endif
#ifdef ENOBUFS
        {ENOBUFS, 105},
#endif
#ifdef EISCONN
        {EISCONN, 106},
#endif
#ifdef ENOTCONN
        {ENOTCONN, 107},
#endif
#ifdef ESHUTDOWN
        {ESHUTDOWN, 108},
#endif
#ifdef ETOOMANYREFS
        {ETOOMANYREFS, 109},
#endif
#ifdef ETIMEDOUT
        {ETIMEDOUT, 110},
#endif
#ifdef ECONNREFUSED
        {ECONNREFUSED, 111},
#endif
#ifdef EREFUSED
        {EREFUSED, 111},
#endif
#ifdef EHOSTDOWN
        {EHOSTDOWN, 112},
#endif
#ifdef EHOSTUNREACH
        {EHOSTUNREACH, 113},
#endif
#ifdef EALREADY
        {EALREADY, 114},
#endif
#ifdef EINPROGRESS
        {EINPROGRESS, 115},
#endif
#ifdef ESTALE
        {ESTALE, 116},
#endif
#ifdef EUCLEAN
        {EUCLEAN, 117},
#endif
#ifdef ENOTNAM
        {ENOTNAM, 118},
#endif
#ifdef ENAVAIL
        {ENAVAIL, 119},
#endif
#ifdef EISNAM
        {EISNAM, 120},
#endif
#ifdef EREMOTEIO
        {EREMOTEIO, 121},
#endif
#ifdef EDQUOT
        {EDQUOT, 122},
#endif
#ifdef ENOMEDIUM
        {ENOMEDIUM, 123},
#endif
#ifdef EMEDIUMTYPE
        {EMEDIUMTYPE, 124},
#endif
#ifdef ECANCELED
        {ECANCELED, 125},
#endif
#ifdef ECANCELLED
        {ECANCELLED, 125},
#endif
#ifdef ENOKEY
        {ENOKEY, 126},
#endif
#ifdef EKEYEXPIRED
        {EKEYEXPIRED, 127},
#endif
#ifdef EKEYREVOKED
        {EKEYREVOKED, 128},
#endif
#ifdef EKEYREJECTED
        {EKEYREJECTED, 129},
#endif
#ifdef EOWNERDEAD
        {EOWNERDEAD, 130},
#endif
#ifdef ENOTRECOVERABLE
        {ENOTRECOVERABLE, 131},
#endif
#ifdef ERFKILL
        {ERFKILL, 132},
#endif
#ifdef EHWPOISON
        {EHWPOISON, 133},
#endif
#ifdef ERESTARTSYS
        {ERESTARTSYS, 512},
#endif
#ifdef ERESTARTNOINTR
        {ERESTARTNOINTR, 513},
#endif
#ifdef ERESTARTNOHAND
        {ERESTARTNOHAND, 514},
#endif
#ifdef ENOIOCTLCMD
        {ENOIOCTLCMD, 515},
#endif
#ifdef ERESTART_RESTARTBLOCK
        {ERESTART_RESTARTBLOCK, 516},
#endif
#ifdef EPROBE_DEFER
        {EPROBE_DEFER, 517},
#endif
#ifdef EOPENSTALE
        {EOPENSTALE, 518},
#endif
#ifdef ENOPARAM
        {ENOPARAM, 519},
#endif
#ifdef EBADHANDLE
        {EBADHANDLE, 521},
#endif
#ifdef ENOTSYNC
        {ENOTSYNC, 522},
#endif
#ifdef EBADCOOKIE
        {EBADCOOKIE, 523},
#endif
#ifdef ENOTSUPP
        {ENOTSUPP, 524},
#endif
#ifdef ETOOSMALL
        {ETOOSMALL, 525},
#endif
#ifdef ESERVERFAULT
        {ESERVERFAULT, 526},
#endif
#ifdef EBADTYPE
        {EBADTYPE, 527},
#endif
#ifdef EJUKEBOX
        {EJUKEBOX, 528},
#endif
#ifdef EIOCBQUEUED
        {EIOCBQUEUED, 529},
#endif
#ifdef ERECALLCONFLICT
        {ERECALLCONFLICT, 530},
#endif
#ifdef ENOGRACE
        {ENOGRACE, 531},
#endif
#ifdef EAUTH
        {EAUTH, 1001},
#endif
#ifdef EBADARCH
        {EBADARCH, 1002},
#endif
#ifdef EBADEXEC
        {EBADEXEC, 1003},
#endif
#ifdef EBADMACHO
        {EBADMACHO, 1004},
#endif
#ifdef EBADRPC
        {EBADRPC, 1005},
#endif
#ifdef ECAPMODE
        {ECAPMODE, 1006},
#endif
#ifdef ECASECLASH
        {ECASECLASH, 1007},
#endif
#ifdef EDEVERR
        {EDEVERR, 1008},
#endif
#ifdef EDOOFUS
        {EDOOFUS, 1009},
#endif
#ifdef EFTYPE
        {EFTYPE, 1010},
#endif
#ifdef EINIT
        {EINIT, 1011},
#endif
#ifdef EINTEGRITY
        {EINTEGRITY, 1012},
#endif
#ifdef EIPSEC
        {EIPSEC, 1013},
#endif
#ifdef ELBIN
        {ELBIN, 1014},
#endif
#ifdef ENEEDAUTH
        {ENEEDAUTH, 1015},
#endif
#ifdef ENMFILE
        {ENMFILE, 1016},
#endif
#ifdef ENOATTR
        {ENOATTR, 1017},
#endif
#ifdef ENOPOLICY
        {ENOPOLICY, 1018},
#endif
#ifdef ENOSHARE
        {ENOSHARE, 1019},
#endif
#ifdef ENOSYM
        {ENOSYM, 1020},
#endif
#ifdef ENOTCAPABLE
        {ENOTCAPABLE, 1021},
#endif
#ifdef EPROCLIM
        {EPROCLIM, 1022},
#endif
#ifdef EPROCUNAVAIL
        {EPROCUNAVAIL, 1023},
#endif
#ifdef EPROGMISMATCH
        {EPROGMISMATCH, 1024},
#endif
#ifdef EPROGUNAVAIL
        {EPROGUNAVAIL, 1025},
#endif
#ifdef EPWROFF
        {EPWROFF, 1026},
#endif
#ifdef EQFULL
        {EQFULL, 1027},
#endif
#ifdef EREMDEV
        {EREMDEV, 1028},
#endif
#ifdef EREMOTERELEASE
        {EREMOTERELEASE, 1029},
#endif
#ifdef ERPCMISMATCH
        {ERPCMISMATCH, 1030},
#endif
#ifdef ERREMOTE
        {ERREMOTE, 1031},
#endif
#ifdef ESHLIBVERS
        {ESHLIBVERS, 1032},
#endif
#ifdef _WIN32 // WSAGetLastError()
        {6, 9}, {8, 12}, {87, 22}, {995, 995}, {996, 996}, {997, 997}, {10004, 4},
        {10009, 9}, {10013, 13}, {10014, 14}, {10022, 22}, {10024, 24}, {10035, 11}, {10036, 115},
        {10037, 114}, {10038, 88}, {10039, 89}, {10040, 90}, {10041, 91}, {10042, 92}, {10043, 93},
        {10044, 94}, {10045, 95}, {10046, 96}, {10047, 97}, {10048, 98}, {10049, 99}, {10050, 100},
        {10051, 101}, {10052, 102}, {10053, 103}, {10054, 104}, {10055, 105}, {10056, 106}, {10057, 107},
        {10058, 108}, {10059, 109}, {10060, 110}, {10061, 111}, {10062, 40}, {10063, 36}, {10064, 112},
        {10065, 113}, {10066, 39}, {10067, 1022}, {10068, 87}, {10069, 122}, {10070, 116}, {10071, 66},
        {10091, 10091}, {10092, 10092}, {10093, 10093}, {10101, 10101}, {10102, 10102}, {10103, 10103}, {10104, 10104},
        {10105, 10105}, {10106, 10106}, {10107, 10107}, {10108, 10108}, {10109, 10109}, {10110, 10110}, {10111, 10111},
        {10112, 10112}, {11001, 11001}, {11002, 11002}, {11003, 11003}, {11004, 11004}, {11005, 11005}, {11006, 11006},
        {11007, 11007}, {11008, 11008}, {11009, 11009}, {11010, 11010}, {11011, 11011}, {11012, 11012}, {11013, 11013},
        {11014, 11014}, {11015, 11015}, {11016, 11016}, {11017, 11017}, {11018, 11018}, {11019, 11019}, {11020, 11020},
        {11021, 11021}, {11022, 11022}, {11023, 11023}, {11024, 11024}, {11025, 11025}, {11026, 11026}, {11027, 11027},
        {11028, 11028}, {11029, 11029}, {11030, 11030}, {11031, 11031},
#endif
    };
    size_t i;
    for (i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        if (numbers[i][0] == error) return numbers[i][1];
    }
    return -error;
#endif
}

// Returns the code for a call that failed with this errno value, which may be negated. On Windows,
// the result of WSAGetLastError() is also accepted. A value that <errno.h> does not define becomes
// an unlisted code with a negative number.
//
//     struct derrno_code code = fsync(fd) == 0 ? derrno_ok() : derrno_from_errno(errno);
//
// The result is never a success: 0 maps to derrno_no_response(). The value -1 maps to an unlisted
// code rather than EPERM, because it is usually the call's return value passed by mistake. The code
// describes only the call that failed, not the whole request. Once a request has been sent, report
// a failure to receive its response as derrno_no_response().
static inline struct derrno_code derrno_from_errno(int error) {
    const bool keep = error == 0 || error == -1 || error == INT32_MIN;
    return derrno_from_native(DERRNO_DOMAIN_ERRNO, keep ? error : derrno_errno_native_(error < 0 ? -error : error));
}

// Returns the verdict for derrno_from_errno(error), using an inline lookup.
static inline derrno_verdict derrno_errno_classify(int error) { return derrno_errno_lookup_(derrno_from_errno(error).native); }

#endif
