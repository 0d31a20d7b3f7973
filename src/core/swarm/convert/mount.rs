//! Converts the mounts of a service.

use crate::source::{Named, ValueLocation};
use crate::stack::fault::MountFault;
use crate::stack::model::{Mount, Service, Volume, is_true, text};
use crate::stack::{Object, StackProblem, StackProblemDetails};
use crate::swarm::convert::{SpecConverter, map, owned};
use crate::swarm::spec::{
    BindOptions, ClusterOptions, ImageOptions, Mount as MountSpec, TmpfsOptions, VolumeDriver,
    VolumeOptions,
};
use crate::value::keyword::MountType;

impl SpecConverter<'_> {
    pub(super) fn mounts(&mut self, service: &Named<Service>) -> Vec<MountSpec> {
        let mut found = Vec::new();
        for mount in &service.volumes {
            match self.mount(mount) {
                Ok(spec) => found.push(spec),
                Err(fact) => self.refuse(*fact, place_of_error(mount)),
            }
        }
        found
    }

    /// Converts a mount with the options of its type. Fails if its source or options do not fit the type.
    ///
    /// For example, Docker refuses a mount of the type `volume` that has a `bind` section. The source of a named
    /// volume is only its key in the stack file, so `volume` and `cluster` replace it with the name in the swarm.
    fn mount(&self, mount: &Mount) -> Result<MountSpec, Box<StackProblemDetails>> {
        let kind = MountType::in_stack_file(text(mount.kind.as_ref()))
            .ok_or(StackProblemDetails::MountMismatch { reason: MountFault::Type })?;
        let source = text(mount.source.as_ref());
        let mut spec = MountSpec {
            kind: owned(mount.kind.as_ref()),
            source: source.to_owned(),
            target: owned(mount.target.as_ref()),
            read_only: is_true(&mount.read_only),
            consistency: owned(mount.consistency.as_ref()),
            ..MountSpec::default()
        };

        check_source(source, kind)
            .and_then(|()| check_options(mount, kind))
            .map_err(|reason| StackProblemDetails::MountMismatch { reason })?;

        match kind {
            MountType::Volume => self.volume(mount, &mut spec)?,
            MountType::Bind | MountType::NamedPipe => {
                spec.bind_options = mount.bind.as_ref().map(|it| BindOptions {
                    propagation: owned(it.as_ref()),
                    ..BindOptions::default()
                });
            }
            MountType::Tmpfs => {
                spec.tmpfs_options = mount
                    .tmpfs
                    .map(|size_bytes| TmpfsOptions { size_bytes, ..TmpfsOptions::default() });
            }
            MountType::Cluster => self.cluster(source, &mut spec)?,
            MountType::Image => {
                spec.image_options = mount
                    .image
                    .as_ref()
                    .map(|it| ImageOptions { subpath: owned(it.subpath.as_ref()) });
            }
        }
        Ok(spec)
    }

    fn defined(&self, source: &str) -> Result<&Named<Volume>, Box<StackProblemDetails>> {
        self.names.volumes.get(source).copied().ok_or_else(|| {
            let known = self.suggestions(&self.stack.volumes);
            let name = source.to_owned();
            Box::new(StackProblemDetails::Undefined { object: Object::Volume, name, known })
        })
    }

    /// Reports external volumes that do not exist. Nodes would silently create empty ones.
    pub(super) fn look_up_volumes(&mut self) {
        let Some(known) = &self.existing.volumes else { return };
        for volume in self.stack.volumes.iter().filter(|it| is_true(&it.external)) {
            let name = self.real_name(volume);
            if !known.contains(&name) {
                let object = Object::Volume;
                let known = known.clone();
                let fact =
                    StackProblemDetails::ExternalMissing { object, name, known, scope: None };
                self.problems.push(StackProblem::new(fact, volume.name.place));
            }
        }
    }

    fn real_name(&self, volume: &Named<Volume>) -> String {
        self.full_name(&volume.name.value, volume.value.name.as_ref())
    }

    /// Completes the `spec` of a mount of the type `volume` with the volume's name in the swarm and its options. Fails
    /// if the stack doesn't declare the volume.
    fn volume(&self, mount: &Mount, spec: &mut MountSpec) -> Result<(), Box<StackProblemDetails>> {
        // Docker ignores all options of an anonymous volume, which has no source. A source that only the deploy knows,
        // as in `${DATA}:/data`, can't be looked up.
        let key = mount.source.as_ref().filter(|source| {
            !source.value.is_empty() && self.stack.unknown_values.text(source.place).is_none()
        });
        if let Some(key) = key {
            let volume = self.defined(&key.value)?;
            spec.source = self.real_name(volume);
            spec.volume_options = Some(VolumeOptions {
                no_copy: mount.volume.as_ref().is_some_and(|it| it.nocopy),
                subpath: owned(mount.volume.as_ref().and_then(|it| it.subpath.as_ref())),
                ..self.creation_options(volume)
            });
        }
        Ok(())
    }

    /// Returns the options with which a node creates the volume. An external one has none.
    fn creation_options(&self, volume: &Volume) -> VolumeOptions {
        let driver_config = match (text(volume.driver.as_ref()), volume.driver_opts.as_ref()) {
            _ if is_true(&volume.external) => return VolumeOptions::default(),
            ("", None) => None,
            (name, options) => {
                Some(VolumeDriver { name: name.to_owned(), options: options.map_or_default(map) })
            }
        };
        let labels = self.namespace_label(map(&volume.labels));
        VolumeOptions { labels, driver_config, ..VolumeOptions::default() }
    }

    fn cluster(&self, source: &str, spec: &mut MountSpec) -> Result<(), Box<StackProblemDetails>> {
        spec.cluster_options = Some(ClusterOptions {});
        if !source.starts_with("group:") {
            let volume = self.defined(source)?;
            spec.source = self.real_name(volume);
        }
        Ok(())
    }
}

/// Returns where to report a refused mount: at the part that is unset or empty, if there is one.
fn place_of_error(mount: &Mount) -> ValueLocation {
    let mut parts = [&mount.kind, &mount.source].into_iter().flatten();
    if let Some(unset) = parts.find(|it| it.place.is_unset()) {
        return unset.place;
    }

    match &mount.source {
        Some(source) if source.value.is_empty() || mount.place.is_unset() => source.place,
        _ => mount.place,
    }
}

/// Checks that a mount has a source if its type requires one, and no source if its type forbids it.
fn check_source(source: &str, kind: MountType) -> Result<(), MountFault> {
    match kind {
        MountType::Tmpfs if !source.is_empty() => Err(MountFault::SourceOfTmpfs),
        MountType::Bind | MountType::NamedPipe | MountType::Cluster | MountType::Image
            if source.is_empty() =>
        {
            Err(MountFault::NoSource { kind: kind.as_str().to_owned() })
        }
        _ => Ok(()),
    }
}

/// Checks for options that belong to a different mount type, in the same order as Docker.
fn check_options(mount: &Mount, kind: MountType) -> Result<(), MountFault> {
    // Each word is printed as it is, as in "bind options are incompatible with type volume". `images` and `image` both
    // stand for the `image` section.
    let order: &[&'static str] = match kind {
        MountType::Volume => &["images", "tmpfs", "bind", "cluster"],
        MountType::Bind => &["volume", "image", "tmpfs", "cluster"],
        MountType::Tmpfs => &["bind", "volume", "image", "cluster"],
        MountType::NamedPipe => &["volume", "image", "tmpfs"],
        MountType::Cluster => &["tmpfs", "bind", "volume"],
        MountType::Image => &["volume", "bind", "tmpfs", "cluster"],
    };

    for options in order {
        let written = match *options {
            "volume" => mount.volume.is_some(),
            "image" | "images" => mount.image.is_some(),
            "tmpfs" => mount.tmpfs.is_some(),
            "bind" => mount.bind.is_some(),
            _ => mount.cluster,
        };
        if written {
            return Err(MountFault::Options { options, kind: kind.as_str().to_owned() });
        }
    }
    Ok(())
}
