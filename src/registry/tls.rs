//! The certificates for a registry: those of the system, and those in Docker's `certs.d`.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustls::crypto::CryptoProvider;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::CertifiedKey;
use ureq::tls::{Certificate, ClientCert, PrivateKey, RootCerts, TlsConfig};

/// Returns the TLS settings to try for a host and port: first with its own CAs, if it has any,
/// then with those of the system.
pub(super) fn configs(docker_directory: &Path, authority: &str) -> Vec<TlsConfig> {
    #[expect(
        deprecated,
        reason = "ring has no post-quantum key exchange, which no registry requires"
    )]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let directories = [docker_directory, Path::new("/etc/docker")];
    let entries =
        directories.iter().flat_map(|it| fs::read_dir(it.join("certs.d").join(authority)));
    let mut files: Vec<PathBuf> = entries.flatten().flatten().map(|it| it.path()).collect();
    files.sort();
    let with_extension = |wanted: &'static str| {
        files.iter().filter(move |it| it.extension().is_some_and(|it| it == wanted))
    };
    let authorities: Vec<_> = with_extension("crt").flat_map(|it| certificates(it)).collect();
    let client = with_extension("cert").find_map(|it| client_certificate(it, &provider));
    let own = (!authorities.is_empty()).then(|| RootCerts::new_with_certs(&authorities));
    let config = |roots| {
        TlsConfig::builder()
            .unversioned_rustls_crypto_provider(Arc::clone(&provider))
            .root_certs(roots)
            .client_cert(client.clone())
            .build()
    };
    own.into_iter().chain([RootCerts::PlatformVerifier]).map(config).collect()
}

/// Returns the certificates in a PEM file, and skips what cannot be read.
fn certificates(path: &Path) -> Vec<Certificate<'static>> {
    let pem = fs::read(path).unwrap_or_default();
    let all = CertificateDer::pem_slice_iter(&pem).map_while(Result::ok);
    all.map(|it| Certificate::from_der(&it).to_owned()).collect()
}

/// Reads `NAME.cert` and `NAME.key`. Returns `None` unless they are a valid pair.
fn client_certificate(path: &Path, provider: &CryptoProvider) -> Option<ClientCert> {
    let chain = certificates(path);
    let key = fs::read(path.with_extension("key")).ok()?;
    // The HTTP client panics for a pair that rustls refuses.
    let der = chain.iter().map(|it| CertificateDer::from(it.der().to_vec())).collect();
    CertifiedKey::from_der(der, PrivateKeyDer::from_pem_slice(&key).ok()?, provider).ok()?;
    Some(ClientCert::new_with_certs(&chain, PrivateKey::from_pem(&key).ok()?))
}
