# Packs one binary in several ways. docs/releasing.md describes the files.

BINARY := $(SHIPPED)
DIST := dist
ENGINE = $(if $(shell command -v podman),podman,docker)
STAGE := $(CARGO_TARGET_DIR)/package
NOTICES := $(CARGO_TARGET_DIR)/THIRD-PARTY-LICENSES
CONTAINERS := $(CARGO_TARGET_DIR)/containers
VERSION = $(shell "$(BINARY)" --version | cut -d' ' -f2)
NAME = aegis-$(VERSION)-$(shell uname -m)
# The tests use the development binary, unless the command line names another one.
TESTED := $(if $(filter file,$(origin BINARY)),$(AEGIS),$(BINARY))

##@ Ship
.PHONY: dist
dist: engine dist-binary packages ## Build the fastest binary, and all packages in ./dist

.PHONY: release-tools
release-tools: ## Install llvm-tools and Podman, which `make dist` needs
	rustup component add llvm-tools
	@scripts/deps podman

.PHONY: dist-binary
dist-binary: build-deps ## Build the binary that `make dist` ships; takes twice as long as `make release`
	@scripts/deps g++-11
	@scripts/tool "$(TOOLS)" cargo-auditable
	scripts/dist-binary

.PHONY: packages
packages: deb image ## Pack BINARY, by default that of `make dist`, in all ways
	@scripts/deps python3-pip npm
	@scripts/tool "$(TOOLS)" helm syft
	scripts/dist-clients "$(DIST)"
	helm package config/helm --destination "$(DIST)"
	cp "$(NOTICES)" "$(DIST)"
	@# Only a binary from cargo-auditable lists its crates.
	SYFT_CHECK_FOR_APP_UPDATE=false syft --quiet --source-name aegis --source-version $(VERSION) --override-default-catalogers rust \
	    --output "spdx-json=$(DIST)/$(NAME).spdx.json" "file:$(if $(findstring .dep-v0,$(shell readelf --sections "$(BINARY)")),$(BINARY),Cargo.lock)"
	cd "$(DIST)" && sha256sum aegis*$(VERSION)* THIRD-PARTY-LICENSES >SHA256SUMS

.PHONY: site
site: mdbook ## Build the manual as a site with a search
	rm -rf "$(CARGO_TARGET_DIR)/site"
	scripts/manual "$(CARGO_TARGET_DIR)/site"
	@echo "Open file://$(CARGO_TARGET_DIR)/site/manual/index.html"

.PHONY: mdbook
mdbook:
	@scripts/deps mdbook python3

.PHONY: engine
engine:
	@command -v $(ENGINE) >/dev/null || { echo 'The image needs Podman or Docker. `make dist-binary deb` builds the archive and the package without.' >&2; exit 1; }

.PHONY: binary
binary:
	@[ -x "$(BINARY)" ] || { echo 'There is no $(BINARY). Run `make dist`, or name a program with BINARY=...' >&2; exit 1; }

$(NOTICES): Cargo.lock config/packages/about.toml config/packages/about.hbs
	@scripts/tool "$(TOOLS)" cargo-about
	cargo fetch --locked
	cargo about generate --frozen --fail --config config/packages/about.toml --output-file "$@" config/packages/about.hbs

.PHONY: archive
archive: binary mdbook $(NOTICES)
	scripts/dist "$(BINARY)" "$(DIST)" "$(NOTICES)"

.PHONY: deb
deb: archive
	@scripts/deps dh help2man
	rm -rf "$(STAGE)" && mkdir -p "$(STAGE)/source"
	tar --extract --strip-components 1 --directory "$(STAGE)/source" --file "$(DIST)/$(NAME)-linux.tar.gz"
	cp -R config/packages/debian "$(STAGE)/source"
	printf 'aegis-ledger (%s) stable; urgency=medium\n\n  * See /usr/share/doc/aegis/CHANGELOG.md.\n\n -- %s  %s\n' $(VERSION) \
	    "$$(sed -n 's/^Maintainer: //p' config/packages/debian/control)" "$$(git log -1 --format=%cD)" >"$(STAGE)/source/debian/changelog"
	cd "$(STAGE)/source" && MAKEFLAGS= dpkg-buildpackage --build=binary --no-sign
	mv "$(STAGE)"/*.deb "$(DIST)"

.PHONY: image
image: engine binary mdbook $(NOTICES) ## Pack BINARY only as the image `aegis`, with Podman or Docker
	rm -rf "$(STAGE)" && mkdir -p "$(STAGE)" "$(DIST)"
	strip -o "$(STAGE)/aegis" "$(BINARY)"
	scripts/manual "$(STAGE)/doc"
	cp "$(NOTICES)" "$(STAGE)/doc"
	chmod -R a+rX "$(STAGE)"
	@# Podman's own format has no health check, and its own prefix for names would hide the image from `docker run aegis`.
	BUILDAH_FORMAT=docker $(ENGINE) build --file Dockerfile --tag docker.io/library/aegis --build-arg SOURCE=packed \
	    --build-arg VERSION=$(VERSION) --build-arg REVISION="$$(git rev-parse HEAD)" "$(STAGE)"
	$(ENGINE) save docker.io/library/aegis:latest >"$(DIST)/$(NAME)-image.tar"

.PHONY: test-dist
test-dist: binary all-deps ## Test the binary that `make dist` has built
	@needs=$$(objdump --private-headers "$(BINARY)"); ! grep -E 'libstdc\+\+|GLIBC_2\.(3[5-9]|[4-9][0-9])' <<<"$$needs" || \
	    { echo 'With these, the binary does not start on RHEL 9.' >&2; exit 1; }
	AEGIS_TEST_BINARY="$(BINARY)" cargo nextest run --profile all --test it

.PHONY: containers-test
containers-test: $(if $(filter file,$(origin BINARY)),build) ## As root, try the archive, the package, the image and compose.yaml with Podman
	@scripts/tool "$(TOOLS)" docker-compose
	tests/containers/up "$(CONTAINERS)" $(MAKE) packages BINARY="$(TESTED)" DIST="$(CONTAINERS)/dist"
	tests/containers/up "$(CONTAINERS)" tests/containers/run "$(CONTAINERS)/dist"

.PHONY: kubernetes-test
kubernetes-test: build ## As root, install the Helm chart on a real Kubernetes, and upgrade, damage and restore the cluster
	state=$$(mktemp -d); \
	    tests/containers/up "$(CONTAINERS)" $(MAKE) image BINARY="$(AEGIS)" DIST="$$state"; \
	    tests/kubernetes/up "$$state/run" "$(AEGIS)" "$$state"/*-image.tar tests/kubernetes/run; rm -r "$$state"

.PHONY: publish
publish: binary ## Sign ./dist, and upload it as the release TAG; with IMAGE, also push and sign the image
	@[ "$$TAG" = v$(VERSION) ] || { echo 'TAG must be v$(VERSION).' >&2; exit 1; }
	@scripts/tool "$(TOOLS)" cosign gh
	cosign sign-blob --yes --bundle "$(DIST)/SHA256SUMS.sigstore.json" "$(DIST)/SHA256SUMS"
ifneq ($(IMAGE),)
	printenv REGISTRY_PASSWORD | cosign login --username "$$REGISTRY_USER" --password-stdin "$${IMAGE%%/*}"
	podman push --digestfile "$(STAGE)/digest" docker.io/library/aegis "$$IMAGE:$(VERSION)"
	cosign sign --yes "$$IMAGE@$$(cat "$(STAGE)/digest")"
endif
	gh release create "$$TAG" --draft --verify-tag --notes 'See CHANGELOG.md.' "$(DIST)"/*
