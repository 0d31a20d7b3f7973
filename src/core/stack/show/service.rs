//! One service as Docker prints it.

use crate::source::Named;
use crate::stack::model::{
    Attachment, Build, FileReference, Healthcheck, Logging, Mount, Port, Service, Ulimit,
    VolumeOptions,
};
use crate::stack::show::{ShownFields, deploy, name, sorted};
use crate::yaml::emit::Item;

/// Returns the fields of a service in the order in which `docker stack config` prints them. Empty values are
/// left out, except those added with `always`, such as `init: false`.
pub(super) fn fields(service: &Named<Service>) -> ShownFields {
    let mut out = ShownFields::default();
    if let Some(section) = &service.build {
        out.some("build", build(section));
    }
    out.texts("cap_add", &service.cap_add);
    out.texts("cap_drop", &service.cap_drop);
    out.word("cgroupns_mode", service.cgroupns_mode.as_ref());
    out.word("cgroup_parent", service.cgroup_parent.as_ref());
    out.texts("command", service.command.as_deref().unwrap_or_default());
    out.some("configs", Item::List(service.configs.iter().map(reference).collect()));
    out.word("container_name", service.container_name.as_ref());
    if let Some(spec) = &service.credential_spec {
        let mut fields = ShownFields::default();
        fields.word("config", spec.config.as_ref());
        fields.word("file", spec.file.as_ref());
        fields.word("registry", spec.registry.as_ref());
        out.some("credential_spec", fields.item());
    }
    out.texts("depends_on", &service.depends_on);
    if let Some(section) = &service.deploy {
        out.some("deploy", deploy::item(section));
    }
    out.texts("devices", &service.devices);
    out.texts("dns", service.dns.as_deref().unwrap_or_default());
    out.texts("dns_search", service.dns_search.as_deref().unwrap_or_default());
    out.word("domainname", service.domainname.as_ref());
    out.texts("entrypoint", service.entrypoint.as_deref().unwrap_or_default());
    out.variables("environment", &service.environment);
    out.texts("env_file", &service.env_file);
    out.texts("expose", &service.expose);
    out.texts("external_links", &service.external_links);
    out.texts("extra_hosts", &service.extra_hosts);
    out.word("hostname", service.hostname.as_ref());
    if let Some(section) = &service.healthcheck {
        out.always("healthcheck", healthcheck(section));
    }
    out.word("image", service.image.as_ref());
    if let Some(init) = &service.init {
        out.always("init", Item::Bool(init.value));
    }
    out.word("ipc", service.ipc.as_ref());
    out.word("isolation", service.isolation.as_ref());
    out.labels("labels", &service.labels);
    out.texts("links", &service.links);
    if let Some(section) = &service.logging {
        out.always("logging", logging(section));
    }
    out.word("mac_address", service.mac_address.as_ref());
    out.word("network_mode", service.network_mode.as_ref());
    let networks = service.networks.iter().map(|it| (name(it), attachment(it.value.as_ref())));
    out.some("networks", sorted(networks.collect()));
    out.word("pid", service.pid.as_ref());
    out.some("ports", Item::List(service.ports.iter().map(port).collect()));
    out.flag("privileged", &service.privileged);
    out.flag("read_only", &service.read_only);
    out.word("restart", service.restart.as_ref());
    out.some("secrets", Item::List(service.secrets.iter().map(reference).collect()));
    out.texts("security_opt", &service.security_opt);
    out.word("shm_size", service.shm_size.as_ref());
    out.flag("stdin_open", &service.stdin_open);
    out.duration("stop_grace_period", service.stop_grace_period.as_ref());
    out.word("stop_signal", service.stop_signal.as_ref());
    out.labels("sysctls", &service.sysctls);
    out.texts("tmpfs", &service.tmpfs);
    out.flag("tty", &service.tty);
    let ulimits = service.ulimits.iter().map(|it| (name(it), ulimit(it)));
    out.some("ulimits", sorted(ulimits.collect()));
    out.word("user", service.user.as_ref());
    out.word("userns_mode", service.userns_mode.as_ref());
    out.some("volumes", Item::List(service.volumes.iter().map(mount).collect()));
    out.word("working_dir", service.working_dir.as_ref());
    out.extras(&service.extras);
    out
}

fn build(it: &Build) -> Item {
    let mut out = ShownFields::default();
    out.word("context", it.context.as_ref());
    out.word("dockerfile", it.dockerfile.as_ref());
    out.variables("args", &it.args);
    out.labels("labels", &it.labels);
    out.texts("cache_from", &it.cache_from);
    out.texts("extra_hosts", &it.extra_hosts);
    out.word("network", it.network.as_ref());
    out.word("target", it.target.as_ref());
    out.item()
}

fn reference(it: &FileReference) -> Item {
    let mut out = ShownFields::default();
    out.word("source", it.source.as_ref());
    out.word("target", it.target.as_ref());
    out.word("uid", it.uid.as_ref());
    out.word("gid", it.gid.as_ref());
    if let Some(it) = &it.mode {
        out.always("mode", Item::Int(it.value.into()));
    }
    out.item()
}

fn healthcheck(it: &Healthcheck) -> Item {
    let mut out = ShownFields::default();
    out.texts("test", &it.test);
    out.duration("timeout", it.timeout.as_ref());
    out.duration("interval", it.interval.as_ref());
    if let Some(it) = &it.retries {
        out.always("retries", Item::Int(it.value.into()));
    }
    out.duration("start_period", it.start_period.as_ref());
    out.duration("start_interval", it.start_interval.as_ref());
    out.flag("disable", &it.disable);
    out.item()
}

fn logging(it: &Logging) -> Item {
    let mut out = ShownFields::default();
    out.word("driver", it.driver.as_ref());
    if let Some(options) = &it.options {
        out.labels("options", options);
    }
    out.item()
}

fn attachment(it: Option<&Attachment>) -> Item {
    let Some(it) = it else { return Item::Null };
    let mut out = ShownFields::default();
    out.texts("aliases", &it.aliases);
    out.labels("driver_opts", &it.driver_opts);
    out.word("ipv4_address", it.ipv4_address.as_ref());
    out.word("ipv6_address", it.ipv6_address.as_ref());
    out.item()
}

fn port(it: &Port) -> Item {
    let mut out = ShownFields::default();
    let number = |port: &Option<crate::source::Spanned<u32>>| {
        Item::Int(port.as_ref().map_or(0, |it| it.value).into())
    };
    out.word("mode", it.mode.as_ref());
    out.some("target", number(&it.target));
    out.some("published", number(&it.published));
    out.word("protocol", it.protocol.as_ref());
    out.item()
}

fn ulimit(it: &Named<Ulimit>) -> Item {
    if it.is_null {
        return Item::Null;
    }
    if it.single != 0 {
        return Item::Int(it.single.into());
    }
    let mut out = ShownFields::default();
    out.some("soft", Item::Int(it.soft.into()));
    out.some("hard", Item::Int(it.hard.into()));
    out.item()
}

/// Returns a mount as `docker stack config` prints it: in long syntax, even if it was written as
/// `data:/data`.
///
/// Empty values are left out, as by Go's `omitempty`. A section that is added with `always` is printed even if it
/// is empty, as in `bind: {}`.
fn mount(mount: &Mount) -> Item {
    let mut out = ShownFields::default();
    out.word("type", mount.kind.as_ref());
    out.word("source", mount.source.as_ref());
    out.word("target", mount.target.as_ref());
    out.flag("read_only", &mount.read_only);
    out.word("consistency", mount.consistency.as_ref());

    if let Some(propagation) = &mount.bind {
        let mut bind = ShownFields::default();
        bind.word("propagation", propagation.as_ref());
        out.always("bind", bind.item());
    }
    if let Some(volume) = &mount.volume {
        out.always("volume", options(volume));
    }
    if let Some(size) = mount.tmpfs {
        let mut tmpfs = ShownFields::default();
        tmpfs.some("size", Item::Int(size.into()));
        out.always("tmpfs", tmpfs.item());
    }
    if let Some(image) = &mount.image {
        out.always("image", options(image));
    }
    if mount.cluster {
        out.always("cluster", ShownFields::default().item());
    }

    out.item()
}

fn options(it: &VolumeOptions) -> Item {
    let mut out = ShownFields::default();
    out.some("nocopy", Item::Bool(it.nocopy));
    out.word("subpath", it.subpath.as_ref());
    out.item()
}
