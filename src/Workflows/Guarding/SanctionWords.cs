using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Guarding;

/// <summary>
/// Neutral texts for people who may not see a sanction. They are needed because an ordinary case may depend on a
/// sanction.
/// </summary>
public static class SanctionWords
{
    internal const string DisciplinedPath = "organisation.disciplined";
    private const string TermsPrefix = "terms.";

    /// <summary>Why a grade is not available, worded to follow "vì".</summary>
    public static readonly Text NeutralReason = new(
        "chưa đủ điều kiện theo quy định",
        "a requirement of the regulations is not met"
    );

    internal static readonly Text NeutralSuggestion = new(
        "{subject.name}: đề nghị trao đổi với bí thư cấp ủy về việc này.",
        "{subject.name}: please ask the committee's secretary about this."
    );

    private static readonly Text NeutralLabel = new("Trường hợp riêng theo quy định", "Special case under the rules");

    /// <summary>
    /// Checks whether the reader may see the subject's sanctions. The subject may, and so may those in
    /// <see cref="SanctionRights"/>.
    /// </summary>
    public static bool AreVisibleTo(
        PersonId reader,
        CaseState @case,
        OrganisationDirectory directory,
        DateOnly today
    ) =>
        reader == @case.Subject.Person
        || SanctionRights.GetVisibility(@case.Organisation, reader, directory, today) != SanctionVisibility.Nothing;

    /// <summary>A field that is asked only because of a sanction gets a neutral label. Other fields stay as they are.</summary>
    public static Field WithNeutralLabel(Field field, Definition definition) =>
        DependsOnSanction(field.ShownWhen, definition) ? field with { Label = NeutralLabel, Help = null } : field;

    internal static bool DependsOnSanction(Condition? condition, Definition definition) =>
        condition is not null && ReadsSanction(condition.References, definition, []);

    private static bool ReadsSanction(
        IEnumerable<Reference> references,
        Definition definition,
        HashSet<string> seenTerms
    )
    {
        foreach (var path in references.Where(reference => !reference.IsRule).Select(reference => reference.Name))
        {
            if (
                path is DisciplinedPath or MemberPaths.Barred
                || path.StartsWith($"records.{RecordKinds.Sanction}", StringComparison.Ordinal)
            )
                return true;
            if (!path.StartsWith(TermsPrefix, StringComparison.Ordinal))
                continue;
            var name = path.Split('.')[1];
            if (
                seenTerms.Add(name)
                && definition.Terms.TryGetValue(name, out var term)
                && ReadsSanction(term.References, definition, seenTerms)
            )
                return true;
        }
        return false;
    }
}
