namespace Procedures.Steps;

/// <summary>A field that was filled in wrongly: its path, e.g. <c>sponsors[0].togetherSince</c>, and a sentence.</summary>
public sealed record FieldError(string Path, Text Sentence);

/// <summary>The result of reading a form: the normalised data and the errors. Without errors the data may be stored.</summary>
public sealed record FormResult(JsonElement Data, ImmutableArray<FieldError> Errors)
{
    public bool IsValid => Errors.IsEmpty;
}

/// <summary>What a form needs to know about the register: whether an id exists, and what may be chosen.</summary>
public interface IFormDirectory
{
    bool IsMember(PersonId id);
    bool IsOrganisation(OrganisationId id);

    /// <summary>Whether a file was uploaded and may be used here.</summary>
    bool IsFile(string id);

    /// <summary>
    /// What may be chosen for a source that is not a path of the case, such as <c>cell-officials</c>. The ids are text,
    /// and the first is a fitting example. Empty when the source is unknown.
    /// </summary>
    ImmutableArray<FieldOption> Options(string optionsFrom);

    /// <summary>Why a source leaves a member out; null: there is no reason to show.</summary>
    Text? WhyNotOffered(string optionsFrom, PersonId id) => null;
}
