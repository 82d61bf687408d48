using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Rules;

/// <summary>The office's rules as a workbook: what is in force today, since when and by which document.</summary>
[Singleton]
internal sealed class RuleExport(OverrideQueries overrides) : IListExport
{
    public string Id => "rules";
    public Text RowNoun { get; } = new("quy định", "rules");

    public ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        var kinds = overrides.Kinds(language).ToDictionary(kind => kind.Id, kind => kind.Name);
        var query = new OverrideFilter(
            filter["kind"],
            filter[ListFilter.SearchParameter],
            filter["state"],
            filter["only"],
            filter["procedure"]
        );
        return new(
            new ExportTable(
                null,
                [
                    new(language.Say("Loại", "Type"), 22),
                    new(language.Say("Quy định", "Rule"), 50),
                    new(language.Say("Hiện là", "Current value"), 40),
                    new(language.Say("Có hiệu lực từ", "In force from"), 12),
                    new(language.Say("Đến", "To"), 12),
                    new(language.Say("Căn cứ", "Legal basis"), 60),
                    new(language.Say("Mức xác nhận", "Confidence"), 16),
                    new(language.Say("Nguồn", "Source"), 18),
                    new(language.Say("Dùng ở", "Used in"), 50),
                    new(language.Say("Cần rà soát theo", "Review against"), 24),
                ],
                Paged
                    .AllAsync(
                        async cursor =>
                            await overrides.ListAsync(viewer, query with { Cursor = cursor }, language, cancel),
                        cancel
                    )
                    .Select<OverrideItemView, SheetValue[]>(item =>
                        [
                            kinds.GetValueOrDefault(item.Kind, item.Kind),
                            item.Name,
                            item.Short,
                            item.From,
                            item.To,
                            item.Basis,
                            item.State is { } state ? ConfidenceLabel(state).In(language) : null,
                            item.Own
                                ? language.Say("đơn vị tự nhập", "override")
                                : language.Say("kèm hệ thống", "default"),
                            string.Join("; ", item.Uses.Select(use => use.Name)),
                            item.ReplacedBy,
                        ]
                    )
            )
            {
                Filters =
                [
                    .. query.Kind is { } kind ? [new Text(kinds.GetValueOrDefault(kind, kind))] : Array.Empty<Text>(),
                    .. query.State is { } confidence ? [ConfidenceLabel(confidence)] : Array.Empty<Text>(),
                    .. query.Only is not null ? [DescribeOnly(query.Only)] : Array.Empty<Text>(),
                    .. query.Procedure is { } procedure
                        ?
                        [
                            new Text(
                                overrides.Procedures(language).FirstOrDefault(entry => entry.Id == procedure).Name
                                    ?? procedure
                            ),
                        ]
                        : Array.Empty<Text>(),
                    .. filter.SearchLabels,
                ],
            }
        );
    }

    private static Text ConfidenceLabel(string state) =>
        state switch
        {
            "confirmed" => new("đã đọc văn bản", "confirmed"),
            "reported" => new("theo nguồn dẫn lại", "from a secondary source"),
            "assumed" => new("giả định", "assumed"),
            _ => new(state),
        };

    private static Text DescribeOnly(string only) =>
        only == OverrideFilter.Changed
            ? new("đơn vị tự nhập và bản mới cũng đã đổi", "overrides whose defaults have changed")
            : new("đơn vị tự nhập", "overrides");
}
