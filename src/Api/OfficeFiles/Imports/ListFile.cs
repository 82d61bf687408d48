using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.OfficeFiles.Secrecy;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>A list that has been scanned once. The facts that depend on whole columns are known, so its lines can be read one by one.</summary>
internal sealed class ListFile : IListFile
{
    private readonly TableFile file;
    private readonly ReadContext context;
    private readonly ImmutableArray<SheetPlan> plans;
    private readonly OrganisationNames names;
    private readonly DateOnly asOf;
    private readonly bool marksFullMembers;
    private readonly List<SheetScan> scans;
    private readonly ImmutableArray<OrganisationLine> organisations = [];

    /// <summary>Null until the lines have been read to their end.</summary>
    private Findings? findings;

    private ListFile(
        TableFile file,
        ListKind kind,
        ReadContext context,
        ImmutableArray<ReadSheet> sheets,
        List<SheetScan> scans,
        OrganisationNames names
    )
    {
        var asOf = scans.Select(scan => scan.AsOf).FirstOrDefault(day => day is not null);
        (this.file, this.context, this.names, this.asOf) = (file, context, names, asOf ?? context.Today);
        this.scans = scans;
        plans = [.. scans.Select(scan => scan.Plan!)];
        marksFullMembers = scans.Any(scan => scan.Survey!.MarksFullMembers);
        if (kind == ListKind.Organisations)
            organisations = new OrganisationReader(file, context, names, this.asOf, findings = new()).Read(plans);
        var scope =
            plans.Select(plan => plan.Scope).Distinct().ToArray() is [var organisation] && organisation != context.Scope
                ? organisation
                : (OrganisationId?)null;
        Outline = new ReadHead(kind, null, sheets, scope, asOf, [], [], ColumnsOf(scans), 0, []);
    }

    public ReadHead Outline { get; private set; }

    public ReadHead Head => field ??= Summarise(ReadToEnd());

    public IEnumerable<OrganisationLine> Organisations() => organisations;

    public IEnumerable<MemberLine> Members()
    {
        if (Outline.Kind != ListKind.Members)
            yield break;
        var found = new Findings();
        var reader = new MemberReader(file, context, names, asOf, marksFullMembers, found);
        foreach (var line in plans.SelectMany(reader.Read))
            yield return line;
        findings = found;
    }

    public IEnumerable<ListRow> Rows(Func<LinePlace, bool> wanted)
    {
        foreach (var plan in plans)
        foreach (var row in file.Rows(plan.Sheet))
            if (row.Number > plan.Header.LastRow && wanted(new LinePlace(plan.Name, row.Number)))
                yield return ToOriginalRow(plan, row);
    }

    /// <summary>Returns a row as it was typed. If the row's font is unclear, its characters are not decoded.</summary>
    private static ListRow ToOriginalRow(SheetPlan plan, TableFileRow row)
    {
        var font = RowFont.Find(row, plan) is [var only] ? only : FontEncoding.Unicode;
        var titles = plan.Header.Titles;
        return new(new(plan.Name, row.Number), titles, [.. titles.Select((_, column) => Value(row[column], font))]);
    }

    private static SheetValue Value(in Cell cell, FontEncoding font) =>
        cell.Kind == CellKind.Day && DateParser.ParseNumber(cell.Number, cell.Shown) is { Part: KnownPart.Day } day
            ? (SheetValue)(KnownDay?)day
            : OldFonts.Decode(cell.Text, font);

    private Findings ReadToEnd()
    {
        if (findings is null)
            foreach (var _ in Members()) { }
        return findings!;
    }

    private ReadHead Summarise(Findings found)
    {
        if (found.NumberWrong.Times is >= 3 and var mismatches && mismatches * 5 > found.NumberChecked)
            return new RefusedFile(
                Outline.Kind,
                ReadRefusals.ColumnSortedSeparately(mismatches, found.NumberChecked)
            ).Head;
        var head = Outline with { Notes = found.BuildNotes(), Skipped = found.Skipped };
        if (Outline.Kind == ListKind.Organisations)
            return head;
        var surveys = scans.Select(scan => scan.Survey!);
        var questions = Questions.List([.. surveys], plans, found, names, context.Answers, marksFullMembers);
        if (Outline.NewCells.IsEmpty && found.MissingCells.BuildQuestion(context, names) is { } create)
            questions = questions.Insert(0, create);
        return head with { Questions = [.. Outline.Questions, .. questions] };
    }

    /// <summary>If the person wants the missing cells created, the file is read again as if they existed.</summary>
    public static IListFile Read(TableFile file, ListKind kind, ReadContext context)
    {
        var first = Scan(file, kind, context);
        if (first is not ListFile list || !MissingCells.MayBeWanted(context))
            return first;
        var missing = list.ReadToEnd().MissingCells;
        if (missing.CellsToCreate(context, list.names) is not { IsEmpty: false } cells)
            return first;
        var withNewCells = (ListFile)Scan(
            file,
            kind,
            context with
            {
                Directory = context.Directory.Replacing(cells, []),
            }
        );
        withNewCells.Outline = withNewCells.Outline with
        {
            Questions = [missing.BuildQuestion(context, list.names)!],
            NewCells = cells,
        };
        return withNewCells;
    }

    private static ImmutableArray<ReadColumn> ColumnsOf(IEnumerable<SheetScan> scans) =>
        [.. scans.SelectMany(scan => scan.Columns).DistinctBy(column => column.Id)];

    private static IListFile Scan(TableFile file, ListKind kind, ReadContext context)
    {
        var names = new OrganisationNames(
            context.Directory,
            context.Today,
            kind == ListKind.Members ? context.Scope : context.Directory.Root
        );
        var sheets = ImmutableArray.CreateBuilder<ReadSheet>();
        var scans = new List<SheetScan>();
        var withoutNames = new List<SheetScan>();
        var isOtherKind = false;
        var firstRows = ImmutableArray<ImmutableArray<string>>.Empty;
        for (var sheet = 0; sheet < file.Sheets.Count; sheet++)
        {
            var scan = new SheetScan(file, sheet, kind, context, names);
            if (scan.IsSecret)
                throw new UnreadableException(SecrecyMarks.Refusal);
            var isShown = !file.Sheets[sheet].Hidden || file.Sheets.All(name => name.Hidden);
            var isUsed = isShown && scan.Plan is { Header.HasName: true };
            sheets.Add(
                new ReadSheet(file.Sheets[sheet].Name, isUsed ? scan.Plan!.Header.Row : null, file.Sheets[sheet].Hidden)
            );
            isOtherKind |= scan.IsOtherKind;
            if (firstRows.IsEmpty && !file.Sheets[sheet].Hidden)
                firstRows = scan.FirstRows;
            if (isShown && scan.Plan is not null)
                (isUsed ? scans : withoutNames).Add(scan);
        }
        ColumnSurvey.DecideDateOrder([.. scans.Select(scan => scan.Survey!)]);
        if (scans.Count > 0)
            return new ListFile(file, kind, context, sheets.ToImmutable(), scans, names);
        if (isOtherKind)
            return new RefusedFile(
                kind,
                kind == ListKind.Members ? ReadRefusals.IsOrganisationList : ReadRefusals.IsMemberList,
                sheets.ToImmutable()
            );
        if (ColumnsOf(withoutNames) is { IsEmpty: false } columns)
            return new RefusedFile(kind, ReadRefusals.NoNameColumn, sheets.ToImmutable(), firstRows, columns);
        return firstRows.IsEmpty
            ? new RefusedFile(kind, ReadRefusals.NoTable, sheets.ToImmutable())
            : new RefusedFile(
                kind,
                kind == ListKind.Members ? ReadRefusals.NoMemberHeader : ReadRefusals.NoOrganisationHeader,
                sheets.ToImmutable(),
                firstRows
            );
    }
}
