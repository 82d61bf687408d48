namespace Procedures.Definitions;

/// <summary>A case of another procedure that an outcome or event opens. The opening case does not wait for it.</summary>
/// <param name="Each">path to rows: one case opens for each row; null: a single case opens</param>
/// <param name="Of">the member or organisation that it is about; null: the subject of the case itself</param>
/// <param name="Data">what its first form starts with</param>
public sealed record Sequel(
    string Procedure,
    string? Each,
    Condition? When,
    Term? Of,
    ImmutableSortedDictionary<string, Term> Data
)
{
    internal static ImmutableArray<Sequel> Read(Source source) =>
        [
            .. source
                .Items.Where(item => item.IsObject)
                .Select(item => new Sequel(
                    item["procedure"].RequiredText("procedure"),
                    item["each"].Text,
                    item["when"].Condition,
                    item["of"].Term,
                    item["data"].Terms
                )),
        ];
}
