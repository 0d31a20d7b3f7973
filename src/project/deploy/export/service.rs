//! Writes the definition of one service: its image, networks and ports, and the order of all keys.

use swarm_plan_core::secret::Context;
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::swarm::spec::{NetworkAttachment, PortConfig, ServiceSpec};
use swarm_plan_core::value::image;
use swarm_plan_core::yaml::emit::Item;

use crate::deploy::export::objects::ExportedObjects;
use crate::deploy::export::value::{self, SparseMapping, literal, number};
use crate::deploy::export::variables::ExtractedVariables;

/// Writes one service, and declares the objects and variables that it uses.
pub(super) struct ServiceWriter<'w, 'a> {
    /// The service's name in the stack file.
    pub(super) key: &'w str,
    pub(super) spec: &'w ServiceSpec,
    pub(super) objects: &'w mut ExportedObjects<'a>,
    pub(super) variables: &'w mut ExtractedVariables,
}

impl ServiceWriter<'_, '_> {
    /// Converts the spec of a running service to its definition in a stack file, leaving out most empty and default
    /// values.
    pub(super) fn write(mut self) -> Item {
        let spec = self.spec;
        let mut service = SparseMapping::default();
        service.add("image", literal(self.image()));
        self.add_process(&mut service);

        let ports = spec.endpoint_spec.iter().flat_map(|it| &it.ports);
        service.add("ports", Item::List(ports.map(port).collect()));
        service.add("networks", self.networks());
        self.add_files(&mut service);
        self.add_runtime(&mut service);

        if let Some(driver) = &spec.task_template.log_driver {
            let mut logging = SparseMapping::default();
            logging.text("driver", &driver.name, "");
            logging.add("options", self.variables.map(&driver.options, Context::Option));
            service.insert("logging", logging.into_item());
        }
        service.add("deploy", self.deploy());
        service.into_item()
    }

    /// Returns the image as the last deploy wrote it, without the digest that Docker added. If the image
    /// has changed since, returns the exact one that runs.
    fn image(&self) -> &str {
        let running = &self.spec.task_template.container_spec.image;
        let written = self.spec.labels.get(IMAGE_LABEL);
        written.filter(|it| resolves_to(it, running)).unwrap_or(running)
    }

    fn networks(&mut self) -> Item {
        let attachments = &self.spec.task_template.networks;
        let mut entries: Vec<(String, SparseMapping)> =
            attachments.iter().map(|it| self.attachment(it)).collect();
        entries.dedup_by(|(a, _), (b, _)| a == b);
        if !entries.iter().all(|(_, options)| options.is_empty()) {
            return Item::Map(entries.into_iter().map(|(key, it)| (key, it.into_item())).collect());
        }
        match entries.as_slice() {
            [(key, _)] if key == "default" => Item::List(Vec::new()),
            _ => Item::List(entries.iter().map(|(key, _)| literal(key)).collect()),
        }
    }

    fn attachment(&mut self, attachment: &NetworkAttachment) -> (String, SparseMapping) {
        // Docker adds the service's key as the last alias.
        let mut aliases = attachment.aliases.clone();
        if let Some(at) = aliases.iter().rposition(|it| it == self.key) {
            aliases.remove(at);
        }
        let mut options = SparseMapping::default();
        options.add("aliases", value::list(&aliases));
        options.add("driver_opts", self.variables.map(&attachment.driver_opts, Context::Option));
        (self.objects.network(&attachment.target, self.variables), options)
    }
}

/// Whether Docker can have resolved the image `written` to `running`.
fn resolves_to(written: &str, running: &str) -> bool {
    let (Ok(written), Ok(running)) = (image::read(written), image::read(running)) else {
        return false;
    };
    let tag =
        |image: &image::Image| image.tag.as_ref().map_or("latest".to_owned(), |it| it.text.clone());
    let digest = |image: &image::Image| image.digest.as_ref().map(|it| it.text.clone());
    let is_pinned_by_hand =
        written.digest.is_none() && running.digest.is_some() && running.tag.is_none();
    let has_same_name_and_tag = written.name() == running.name() && tag(&written) == tag(&running);
    let digest_fits = || written.digest.is_none() || digest(&written) == digest(&running);

    has_same_name_and_tag && digest_fits() && !is_pinned_by_hand
}

/// Converts a port of a running service to an item of `ports`, in the short syntax `"8080:80"` if possible.
fn port(port: &PortConfig) -> Item {
    let target = port.target_port;
    let published = port.published_port;
    // The short syntax cannot express `mode: host` or omit the target, and Docker rejects numbers above 65535 in it.
    if port.is_ingress() && (1..=65535).contains(&target) && published <= 65535 {
        // Zero means that Swarm chooses the published port.
        let published = if published == 0 { String::new() } else { format!("{published}:") };
        let protocol = match port.transport() {
            "tcp" => String::new(),
            other => format!("/{other}"),
        };
        return Item::Raw(value::quoted(&format!("{published}{target}{protocol}")));
    }

    let mut long = SparseMapping::default();
    long.add("target", number(target));
    long.add("published", number(published));
    long.text("protocol", port.transport(), "tcp");
    long.optional("mode", (!port.is_ingress()).then(|| Item::text("host")));
    long.into_item()
}
