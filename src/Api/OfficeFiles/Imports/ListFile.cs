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
    private readonly ImmutableArray<OrganisationLine> organisations = [];

    private ListFile(
        TableFile file,
        ListKind kind,
        ReadContext context,
        ImmutableArray<ReadSheet> sheets,
        List<(SheetPlan Plan, ColumnSurvey Survey)> scans,
        OrganisationNames names,
        DateOnly? asOf
    )
    {
        (this.file, this.context, this.names, this.asOf) = (file, context, names, asOf ?? context.Today);
        plans = [.. scans.Select(scanned => scanned.Plan)];
        marksFullMembers = scans.Any(scanned => scanned.Survey.MarksFullMembers);
        var findings = new Findings
        {
            Encoding = plans.Select(plan => plan.Encoding).FirstOrDefault(encoding => encoding != FontEncoding.Unicode),
        };
        var questions = ImmutableArray<ReadQuestion>.Empty;
        if (kind == ListKind.Organisations)
            organisations = new OrganisationReader(file, context, names, this.asOf, findings).Read(plans);
        else
        {
            foreach (var _ in Members(findings)) { }
            if (findings.NumberWrong.Times is >= 3 and var mismatches && mismatches * 5 > findings.NumberChecked)
                throw new UnreadableException(ReadRefusals.ColumnSortedSeparately(mismatches, findings.NumberChecked));
            questions = Questions.Of(
                [.. scans.Select(scanned => scanned.Survey)],
                plans,
                findings,
                names,
                marksFullMembers
            );
        }
        var scope =
            plans.Select(plan => plan.Scope).Distinct().ToArray() is [var organisation] && organisation != context.Scope
                ? organisation
                : (OrganisationId?)null;
        Head = new ReadHead(
            kind,
            null,
            sheets,
            scope,
            asOf,
            findings.Notes(),
            questions,
            [.. plans.SelectMany(plan => plan.Header.Unused).Distinct()],
            findings.Skipped,
            []
        );
    }

    public ReadHead Head { get; }

    public IEnumerable<OrganisationLine> Organisations() => organisations;

    public IEnumerable<MemberLine> Members() => Head.Kind == ListKind.Members ? Members(new Findings()) : [];

    public IEnumerable<ListRow> Rows(Func<LinePlace, bool> wanted)
    {
        foreach (var plan in plans)
        foreach (var row in file.Rows(plan.Sheet))
            if (row.Number > plan.Header.LastRow && wanted(new LinePlace(plan.Name, row.Number)))
                yield return new ListRow(
                    new LinePlace(plan.Name, row.Number),
                    plan.Header.Titles,
                    [.. plan.Header.Titles.Select((_, column) => Value(plan, row[column]))]
                );
    }

    private static SheetValue Value(SheetPlan plan, in Cell cell) =>
        cell.Kind == CellKind.Day && DateParser.OfNumber(cell.Number, cell.Shown) is { Part: KnownPart.Day } day
            ? (SheetValue)(KnownDay?)day
            : OldFonts.Decode(cell.Text, plan.Encoding);

    private IEnumerable<MemberLine> Members(Findings findings)
    {
        var reader = new MemberReader(file, context, names, asOf, marksFullMembers, findings);
        return plans.SelectMany(reader.Read);
    }

    public static IListFile Read(TableFile file, ListKind kind, ReadContext context)
    {
        var names = new OrganisationNames(
            context.Directory,
            context.Today,
            kind == ListKind.Members ? context.Scope : context.Directory.Root
        );
        var sheets = ImmutableArray.CreateBuilder<ReadSheet>();
        var scans = new List<(SheetPlan Plan, ColumnSurvey Survey)>();
        var asOf = (DateOnly?)null;
        var otherKind = false;
        var firstRows = ImmutableArray<ImmutableArray<string>>.Empty;
        for (var sheet = 0; sheet < file.Sheets.Count; sheet++)
        {
            var scan = new SheetScan(file, sheet, kind, context, names);
            if (scan.IsSecret)
                throw new UnreadableException(SecrecyMarks.Refusal);
            var used = scan.Plan is not null && (!file.Sheets[sheet].Hidden || file.Sheets.All(name => name.Hidden));
            sheets.Add(
                new ReadSheet(file.Sheets[sheet].Name, used ? scan.Plan!.Header.Row : null, file.Sheets[sheet].Hidden)
            );
            otherKind |= scan.IsOtherKind;
            if (firstRows.IsEmpty && !file.Sheets[sheet].Hidden)
                firstRows = scan.FirstRows;
            if (!used)
                continue;
            asOf ??= scan.AsOf;
            scans.Add((scan.Plan!, scan.Survey!));
        }
        ColumnSurvey.AgreeOnOrder([.. scans.Select(sheet => sheet.Survey)]);
        if (scans.Count > 0)
            return new ListFile(file, kind, context, sheets.ToImmutable(), scans, names, asOf);
        if (otherKind)
            return new RefusedFile(
                kind,
                kind == ListKind.Members ? ReadRefusals.AreOrganisations : ReadRefusals.AreMembers,
                sheets.ToImmutable()
            );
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
