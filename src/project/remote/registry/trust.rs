//! Decides whether the certificate of a registry is trusted.

use std::sync::{Arc, LazyLock};

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{CryptoProvider, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{CertificateError, DigitallySignedStruct, Error, RootCertStore, SignatureScheme};
use rustls_platform_verifier::Verifier as SystemVerifier;

#[expect(deprecated, reason = "ring has no post-quantum key exchange, which no registry requires")]
pub(super) static PROVIDER: LazyLock<Arc<CryptoProvider>> =
    LazyLock::new(|| Arc::new(rustls::crypto::ring::default_provider()));

/// The verifier of the system, or `None` if the system has no certificates.
static SYSTEM: LazyLock<Option<SystemVerifier>> =
    LazyLock::new(|| SystemVerifier::new(Arc::clone(&PROVIDER)).ok());

/// Trusts the certificates of the system, and those that the user has installed for one registry.
#[derive(Debug)]
pub(super) struct CertificateVerifier {
    pub(super) installed: Vec<CertificateDer<'static>>,
}

impl CertificateVerifier {
    /// Verifies a chain with the installed certificates, without the name of the server.
    fn verify_chain(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        now: UnixTime,
    ) -> Result<(), Error> {
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(self.installed.iter().cloned());
        let parsed = ParsedCertificate::try_from(certificate)?;
        let algorithms = PROVIDER.signature_verification_algorithms.all;
        verify_server_cert_signed_by_trust_anchor(&parsed, &roots, intermediates, now, algorithms)
            .or_else(|error| {
                // `openssl req -x509` marks a self-signed certificate as an authority. Docker accepts
                // it from a server if exactly this certificate is trusted.
                let is_trusted = is_authority(&error)
                    && (self.installed.contains(certificate) || is_in_system(certificate));
                if is_trusted { Ok(()) } else { Err(error) }
            })
    }
}

/// Returns whether a certificate was refused for being an authority. Its dates are checked before that.
fn is_authority(error: &Error) -> bool {
    let Error::InvalidCertificate(CertificateError::Other(other)) = error else { return false };
    matches!(other.0.downcast_ref(), Some(webpki::Error::CaUsedAsEndEntity))
}

#[cfg(target_os = "linux")]
fn is_in_system(certificate: &CertificateDer<'_>) -> bool {
    rustls_native_certs::load_native_certs().certs.contains(certificate)
}

/// Other systems verify certificates themselves.
#[cfg(not(target_os = "linux"))]
fn is_in_system(_: &CertificateDer<'_>) -> bool {
    false
}

impl ServerCertVerifier for CertificateVerifier {
    /// Accepts a registry's certificate if it is valid for `name`, and either the certificates that the user has
    /// installed for this registry or those of the system vouch for it.
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        match self.verify_chain(certificate, intermediates, now) {
            Ok(()) => {
                verify_server_name(&ParsedCertificate::try_from(certificate)?, name)?;
                Ok(ServerCertVerified::assertion())
            }
            Err(error) => {
                // If the system has no certificates, the first error stands.
                let system = SYSTEM.as_ref().ok_or(error)?;
                system.verify_server_cert(certificate, intermediates, name, ocsp, now)
            }
        }
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        let algorithms = &PROVIDER.signature_verification_algorithms;
        verify_tls12_signature(message, certificate, signature, algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        let algorithms = &PROVIDER.signature_verification_algorithms;
        verify_tls13_signature(message, certificate, signature, algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        PROVIDER.signature_verification_algorithms.supported_schemes()
    }
}
