"""Names the errors of a connection as Node.js does."""
import _socket
import errno

# OpenSSL's numbers for what is wrong with a certificate, with the names that Node.js has for them.
certificate_codes = {
    9: 'CERT_NOT_YET_VALID',
    10: 'CERT_HAS_EXPIRED',
    18: 'DEPTH_ZERO_SELF_SIGNED_CERT',
    19: 'SELF_SIGNED_CERT_IN_CHAIN',
    20: 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
    21: 'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
    62: 'ERR_TLS_CERT_ALTNAME_INVALID',
    64: 'ERR_TLS_CERT_ALTNAME_INVALID',
}


def code_of(error):
    """None if the error only means "not yet", or doesn't come from the connection."""
    kind = type(error).__name__
    if isinstance(error, (_socket.gaierror, UnicodeError)):
        return 'ENOTFOUND'
    if isinstance(error, (BlockingIOError, InterruptedError)) or kind.startswith('SSLWant'):
        return None
    if isinstance(error, (_socket.timeout, TimeoutError)) or 'timed out' in str(error):
        return 'ETIMEDOUT'
    if kind in ('SSLEOFError', 'SSLZeroReturnError', 'SSLSyscallError'):
        return 'ECONNRESET'
    if kind.startswith('SSL'):
        reason = 'ERR_SSL_%s' % (getattr(error, 'reason', None) or 'ERROR')
        return certificate_codes.get(getattr(error, 'verify_code', None), reason)
    return errno.errorcode.get(error.errno, 'EIO') if isinstance(error, OSError) else None
