using Procedures.Api.OfficeFiles.Secrecy;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>The first pass over a sheet, from its title to its last row.</summary>
internal sealed class SheetScan
{
    private const int ShownRows = 15,
        SampleRows = 200;

    public SheetScan(TableFile file, int sheet, ListKind kind, ReadContext context, OrganisationNames names)
    {
        var top = new List<TableFileRow>();
        var isHeaderRead = false;
        ColumnExamples? examples = null;
        foreach (var row in file.Rows(sheet))
        {
            if (!isHeaderRead && top.Count < SampleRows)
            {
                top.Add(row.Copy());
                continue;
            }
            if (!isHeaderRead)
                ReadHeader();
            isHeaderRead = true;
            if (Plan is null)
                break;
            Inspect(row);
            if (Survey!.Rows > ListFiles.MaxRows)
                throw new UnreadableException(ReadRefusals.TooManyRows);
        }
        if (!isHeaderRead)
            ReadHeader();
        Survey?.End(file.Merges(sheet));
        IsSecret |= SecrecyMarks.AreInTitles([file.PageHeader(sheet)]);
        if (examples is null)
            return;
        var columns = examples.Columns.ToArray();
        Columns = [.. columns.Select(examples.Describe)];
        Plan!.Details =
        [
            .. from column in columns
            let id = column.Meaning == ColumnMeanings.Own ? MemberDetails.CustomPrefix + column.Title : column.Meaning
            where column.Meaning == ColumnMeanings.Own || MemberDetails.KnownIds.Contains(id)
            select (column.Position, id),
        ];

        void Inspect(TableFileRow row)
        {
            Survey!.Inspect(row);
            examples!.Add(row);
        }

        void ReadHeader()
        {
            var first = top.TakeWhile((row, i) => i < Headers.SearchedRows).ToList();
            var header = Headers.Find(first, kind, context);
            var encoding = header?.Encoding ?? FontEncoding.Unicode;
            var titles = top.TakeWhile(row => row.Number < (header?.Row ?? int.MaxValue))
                .Take(Headers.SearchedRows)
                .SelectMany(row => Texts(row, encoding))
                .ToList();
            IsSecret = SecrecyMarks.AreInTitles(titles);
            var other = kind == ListKind.Members ? ListKind.Organisations : ListKind.Members;
            IsOtherKind =
                header is not { HasName: true }
                && Headers.Find(first, other, context with { HeaderRow = null }) is { HasName: true };
            if (header is not { HasName: true })
                FirstRows = PreviewRows(top);
            if (header is null || IsOtherKind)
                return;
            var below = top.Where(row => row.Number > header.LastRow).ToList();
            if (encoding == FontEncoding.Unicode && header.HasName)
                encoding = OldFonts.Detect([
                    .. below
                        .Select(row =>
                            row[
                                header[ImportField.Name] >= 0
                                    ? header[ImportField.Name]
                                    : header[ImportField.FamilyName]
                            ].Text
                        )
                        .Where(text => text.Length > 0),
                ]);
            var (scope, cells, words) = TitleRows.FindScope(titles, names, context.Scope);
            AsOf = TitleRows.FindAsOfDate(titles, context.Today);
            Plan = new SheetPlan(sheet, file.Sheets[sheet].Name, header, encoding, scope, cells, words);
            Survey = new ColumnSurvey(Plan, context.Today);
            examples = new ColumnExamples(Plan, kind);
            foreach (var row in below)
                Inspect(row);
        }
    }

    /// <summary>Null: no header was found.</summary>
    public SheetPlan? Plan { get; private set; }
    public ColumnSurvey? Survey { get; private set; }
    public DateOnly? AsOf { get; private set; }
    public bool IsSecret { get; private set; }

    /// <summary>True if the sheet has the header of the other kind of list.</summary>
    public bool IsOtherKind { get; private set; }
    public ImmutableArray<ImmutableArray<string>> FirstRows { get; private set; } = [];

    /// <summary>The columns that have values.</summary>
    public ImmutableArray<ReadColumn> Columns { get; } = [];

    /// <summary>
    /// Returns the first rows for the preview. Empty rows are included, so that each row keeps its position.
    /// </summary>
    private static ImmutableArray<ImmutableArray<string>> PreviewRows(List<TableFileRow> top)
    {
        var rows = top.Take(ShownRows).Where(row => row.Number <= SampleRows).ToDictionary(row => row.Number);
        return [.. Enumerable.Range(1, rows.Keys.DefaultIfEmpty().Max()).Select(Cells)];

        ImmutableArray<string> Cells(int number) =>
            rows.TryGetValue(number, out var row)
                ? [.. Enumerable.Range(0, row.Width).Select(at => ColumnExamples.Shorten(CellText.Clean(row[at].Text)))]
                : [];
    }

    private static IEnumerable<string> Texts(TableFileRow row, FontEncoding encoding) =>
        Enumerable
            .Range(0, row.Width)
            .Where(column => row[column].Kind == CellKind.Text)
            .Select(column => CellText.Clean(OldFonts.Decode(row[column].Text, encoding)));
}
