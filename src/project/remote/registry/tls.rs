//! TLS connections to a registry, with the certificates in Docker's `certs.d`.
//!
//! The TLS settings of the HTTP client cannot take a verifier, so this module supplies the connection.

use std::io::{Read, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fmt, fs};

use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::{ClientConfig, ClientConnection, StreamOwned};
use ureq::unversioned::transport::{
    Buffers, ConnectionDetails, Connector, Either, LazyBuffers, NextTimeout, Transport,
    TransportAdapter,
};

use crate::remote::registry::RegistryError;
use crate::remote::registry::trust::{CertificateVerifier, PROVIDER};

/// Adds TLS to the connections for one host and port.
#[derive(Clone, Debug)]
pub(super) struct TlsConnector(Arc<ClientConfig>);

impl TlsConnector {
    /// Configures TLS for the registry at `authority`, its host and port, from the files in `certs.d/AUTHORITY` in each
    /// of Docker's `directories`.
    ///
    /// As for Docker, a `*.crt` file has certificates to trust, and a `*.cert` file is a client certificate.
    pub(super) fn new(directories: &[PathBuf], authority: &str) -> Result<Self, RegistryError> {
        let entries =
            directories.iter().flat_map(|it| fs::read_dir(it.join("certs.d").join(authority)));
        let mut files: Vec<PathBuf> = entries.flatten().flatten().map(|it| it.path()).collect();
        files.sort();
        let with_extension = |wanted: &'static str| {
            files
                .iter()
                .filter(move |file| file.extension().is_some_and(|extension| extension == wanted))
        };

        let installed = with_extension("crt").flat_map(|it| certificates(it)).collect();
        // rustls calls any custom verifier `dangerous`. Ours checks against the `installed` certificates, and then
        // against those of the system.
        let builder = ClientConfig::builder_with_provider(Arc::clone(&PROVIDER))
            .with_safe_default_protocol_versions()
            .map_err(|_| RegistryError::Tls)?
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(CertificateVerifier { installed }));

        Ok(Self(Arc::new(match with_extension("cert").find_map(|it| client_certificate(it)) {
            Some(pair) => builder.with_client_cert_resolver(Arc::new(SingleCertAndKey::from(pair))),
            None => builder.with_no_client_auth(),
        })))
    }
}

/// Returns the certificates in a PEM file, and skips what cannot be read.
fn certificates(path: &Path) -> Vec<CertificateDer<'static>> {
    let pem = fs::read(path).unwrap_or_default();
    CertificateDer::pem_slice_iter(&pem).map_while(Result::ok).collect()
}

/// Reads `NAME.cert` and `NAME.key`. Returns `None` unless they are a valid pair.
fn client_certificate(path: &Path) -> Option<CertifiedKey> {
    let key = PrivateKeyDer::from_pem_file(path.with_extension("key")).ok()?;
    CertifiedKey::from_der(certificates(path), key, &PROVIDER).ok()
}

impl<In: Transport> Connector<In> for TlsConnector {
    type Out = Either<In, TlsTransport>;

    /// Performs the TLS handshake on the `chained` connection, which an earlier connector has opened. A connection for
    /// plain HTTP is returned as it is.
    fn connect(
        &self,
        details: &ConnectionDetails,
        chained: Option<In>,
    ) -> Result<Option<Self::Out>, ureq::Error> {
        let Some(plain) = chained else { return Ok(None) };
        // The URL decides, and not whether `plain` already has TLS: a tunnel through an HTTPS proxy has TLS to the
        // proxy, and still needs it to the registry.
        if !details.needs_tls() {
            return Ok(Some(Either::A(plain)));
        }

        let host = details.uri.host().unwrap_or_default().trim_matches(['[', ']']);
        let name = ServerName::try_from(host.to_owned()).map_err(|_| ureq::Error::Tls("name"))?;
        let mut connection = ClientConnection::new(Arc::clone(&self.0), name)?;
        let mut socket = TransportAdapter::new(plain.boxed(), Arc::clone(&details.current_time));
        socket.set_timeout(details.timeout);
        connection.complete_io(&mut socket)?;

        let config = details.config;
        Ok(Some(Either::B(TlsTransport {
            buffers: LazyBuffers::new(config.input_buffer_size(), config.output_buffer_size()),
            stream: StreamOwned::new(connection, socket),
        })))
    }
}

/// An open TLS connection.
pub(super) struct TlsTransport {
    buffers: LazyBuffers,
    stream: StreamOwned<ClientConnection, TransportAdapter>,
}

impl fmt::Debug for TlsTransport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("TlsTransport").finish_non_exhaustive()
    }
}

impl Transport for TlsTransport {
    fn buffers(&mut self) -> &mut dyn Buffers {
        &mut self.buffers
    }

    fn transmit_output(&mut self, amount: usize, timeout: NextTimeout) -> Result<(), ureq::Error> {
        self.stream.sock.set_timeout(timeout);
        Ok(self.stream.write_all(&self.buffers.output()[..amount])?)
    }

    fn await_input(&mut self, timeout: NextTimeout) -> Result<bool, ureq::Error> {
        self.stream.sock.set_timeout(timeout);
        let count = self.stream.read(self.buffers.input_append_buf())?;
        self.buffers.input_appended(count);
        Ok(count > 0)
    }

    fn is_open(&mut self) -> bool {
        self.stream.sock.get_mut().is_open()
    }

    fn is_tls(&self) -> bool {
        true
    }
}
