using Procedures.Api.Storage.Rules;
using Procedures.Rules;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>The documents that values cite or that the office has uploaded.</summary>
internal static class KnownDocuments
{
    /// <summary>Lists the documents that a new text may replace, the newest first.</summary>
    public static LegalBasis[] All(ReferenceData data, DateOnly today)
    {
        var cited = data
            .Rules.All.Where(value => !(value.To < today))
            .Select(value => value.Basis)
            .OfType<LegalBasis>()
            .ToArray();
        var successors = cited.Select(basis => data.Rules.Regulations.FindReplacement(basis, today));
        var replaced = UploadedEdition.List(data.Overrides).Select(history => history.Latest.Replaces);
        var editions = data
            .Regulations.Select(uploaded => uploaded.Edition)
            .Concat(successors.Concat(replaced).OfType<Generation>());
        return
        [
            .. editions
                .Select(edition => edition.AsBasis(article: null))
                .Concat(cited)
                .DistinctBy(DocumentName.From)
                .OrderByDescending(basis => basis.Date),
        ];
    }

    /// <summary>Whether a basis is this regulation or an earlier edition of it.</summary>
    public static bool IsEditionOf(this ReferenceData data, StoredRegulation regulation, LegalBasis? basis) =>
        regulation.Name.Is(basis)
        || regulation.Replaces?.Is(basis) == true
        || data.Rules.Regulations.SuccessorsOf(basis).Any(regulation.Edition.IsSameAs);

    public static StoredRegulation? TextOf(this ReferenceData data, LegalBasis? basis) =>
        data.Regulations.FirstOrDefault(uploaded => uploaded.Name.Is(basis));
}
