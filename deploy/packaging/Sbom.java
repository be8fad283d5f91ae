import java.util.List;
import org.cyclonedx.Version;
import org.cyclonedx.exception.GeneratorException;
import org.cyclonedx.generators.BomGeneratorFactory;
import org.cyclonedx.model.Bom;
import org.cyclonedx.model.Component;
import org.cyclonedx.model.Dependency;
import org.cyclonedx.model.License;
import org.cyclonedx.model.LicenseChoice;
import org.cyclonedx.model.Metadata;

/** Formats an archive's libraries as a CycloneDX document. It has no timestamp and no serial number, so that a build is reproducible. */
final class Sbom {

    private Sbom() {
    }

    static String json(Licences.Terms archive, String description, List<Licences.Terms> libraries) throws GeneratorException {
        Component subject = component(archive, Component.Type.APPLICATION);
        subject.setDescription(description);
        Metadata metadata = new Metadata();
        metadata.setTimestamp(null);
        metadata.setComponent(subject);
        Bom bom = new Bom();
        bom.setMetadata(metadata);
        Dependency contents = new Dependency(subject.getBomRef());
        for (Licences.Terms terms : libraries) {
            bom.addComponent(component(terms, Component.Type.LIBRARY));
            contents.addDependency(new Dependency(terms.library().packageUrl()));
        }
        bom.addDependency(contents);
        return BomGeneratorFactory.createJson(Version.VERSION_16, bom).toJsonString(true);
    }

    private static Component component(Licences.Terms terms, Component.Type type) {
        Library library = terms.library();
        Component component = new Component();
        component.setType(type);
        component.setBomRef(library.packageUrl());
        component.setPurl(library.packageUrl());
        component.setGroup(library.group());
        component.setName(library.artifact());
        component.setVersion(library.version());
        component.setCopyright(terms.copyright());
        LicenseChoice licences = new LicenseChoice();
        for (String identifier : terms.licences()) {
            License licence = new License();
            licence.setId(identifier);
            licences.addLicense(licence);
        }
        component.setLicenses(licences);
        return component;
    }
}
