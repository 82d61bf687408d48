using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Register.People;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;
using Field = Procedures.Steps.Field;

namespace Procedures.Api.Application.Register.Records.Earlier;

/// <summary>What a file of earlier records would write.</summary>
/// <param name="Rows">the rows without errors, to be sent back for saving</param>
/// <param name="Changes">each new record in words, and each corrected one with its old and new values</param>
/// <param name="Errors">each row that is left out, with its number and the cause</param>
public sealed record EarlierFilePreview(List<EarlierRow> Rows, string[] Changes, List<string> Errors)
{
    /// <summary>The file's columns that are not read.</summary>
    public IReadOnlyList<string> Unused { get; init; } = [];

    /// <summary>
    /// The client sends it back with the rows, so that saving replaces only what the preview has shown.
    /// </summary>
    public string Fingerprint { get; init; } = "";
}

/// <summary>Reads earlier records from an Excel or CSV file. It writes nothing.</summary>
[Singleton]
public sealed class EarlierFiles(EarlierRecords records, IDatabase database, ReferenceDataCache referenceData)
{
    private const int MaxCharacters = 1_000_000;
    private const int YearsAhead = 50;

    private static readonly string[] MemberColumns = ["Họ và tên", "Ngày sinh", "Chi bộ"];
    private static readonly string[] OrganisationColumns = ["Tên tổ chức đảng", "Mã tổ chức đảng"];

    /// <summary>The titles of the file's columns. The first ones say whom a row is about.</summary>
    public static string[] ColumnsOf(EarlierKind kind) =>
        [.. kind.OfOrganisations ? OrganisationColumns : MemberColumns, .. kind.Fields.Select(input => input.Label.Vi)];

    public async Task<Result<EarlierFilePreview>> PreviewAsync(
        Viewer viewer,
        EarlierKind kind,
        Stream file,
        Language language
    )
    {
        var labels = ColumnsOf(kind);
        var (table, refusal) = await LabelledTable.ReadAsync(file, labels, EarlierRecords.MaxRows, MaxCharacters);
        if (table is null)
            return refusal!;
        int[] numbers = [.. table.RowNumbers];
        Cell[][] columns = [.. labels.Select((_, index) => table.Column(index) ?? new Cell[numbers.Length])];
        if (columns.Any(column => DayCells.FindMonthFirst(column, viewer.Today.AddYears(YearsAhead)) >= 0))
            return new Refusal(
                "invalid",
                "Tệp ghi tháng trước ngày. Đề nghị ghi theo ngày/tháng/năm.",
                "The dates in this file have the month first. Use day/month/year."
            );

        var subjects = kind.OfOrganisations
            ? FindOrganisations(columns, viewer)
            : await FindMembersAsync(columns, viewer);
        var plan = await records.PlanAsync(viewer, kind, subjects.SelectMany(found => found));
        var valueColumns = kind.Fields.Zip(columns[^kind.Fields.Length..]).ToArray();
        var rows = new List<EarlierRow>();
        var errors = table
            .Hidden.Select(number => Error(number, new Text("đang ẩn.", "hidden.").In(language)))
            .ToList();
        foreach (var (index, number) in numbers.Index())
        {
            var values = valueColumns.ToDictionary(
                column => column.First.Id,
                column => TextOf(column.Second[index], column.First, viewer.Today)
            );
            var row = new EarlierRow(subjects[index].FirstOrDefault(), values);
            if (
                (
                    CheckSingleMatch(subjects[index].Length, columns[0][index].Text)
                    ?? plan.Enter(plan.WithStoredValues(row))
                ) is
                { } rowRefusal
            )
                errors.Add(Error(number, WordsOf(rowRefusal, language)));
            else
                rows.Add(row);
        }
        // corrections come first, because a long preview is cut
        var changes = plan
            .Changes.OrderBy(change => change.Former is null)
            .Select(change => change.Describe(kind).In(language));
        return new EarlierFilePreview(rows, [.. changes], errors)
        {
            Unused = [.. table.Unused],
            Fingerprint = plan.Fingerprint(),
        };

        string Error(int number, string cause) => $"{new Text("Dòng", "Row").In(language)} {number}: {cause}";
    }

    /// <summary>For each row, the viewer's organisations that it can mean.</summary>
    private int[][] FindOrganisations(Cell[][] columns, Viewer viewer)
    {
        var directory = referenceData.Current.Directory;
        var names = new OrganisationNames(directory, viewer.Today, directory.Root);
        return
        [
            .. columns[0]
                .Zip(columns[1], (name, code) =>
                    Find(name, code).Where(id => CanEdit(viewer, id)).Select(id => id.Value).ToArray()
                ),
        ];

        ImmutableArray<OrganisationId> Find(Cell name, Cell code) =>
            names.ByCode(code.Text, code.Kind == CellKind.Number) is { } coded
                ? [coded]
                : names.FindWithin(directory.Root, name.Text, cellsOnly: false);
    }

    /// <summary>For each row, the viewer's members whom it can mean. A name alone is never enough.</summary>
    private async Task<int[][]> FindMembersAsync(Cell[][] columns, Viewer viewer)
    {
        var directory = referenceData.Current.Directory;
        var named = await PersonSummary.FindByNamesAsync(database, columns[0].Select(name => name.Text));
        var byName = named
            .Where(person => MemberStates.IsMember(person.State) && CanEdit(viewer, person.Cell))
            .ToLookup(person => TextFolding.Fold(person.Name));
        return [.. columns[0].Select((name, row) => Find(name.Text, columns[1][row], columns[2][row].Text))];

        int[] Find(string name, Cell birth, string cell)
        {
            var born = DayCells.ReadKnown(birth, viewer.Today);
            var matches = byName[TextFolding.Fold(name)]
                .Where(person => MemberActs.IsSamePerson(name, born, person.Name, person.Born))
                .ToArray();
            var inCell = Array.FindAll(matches, person =>
                OrganisationNames.Key(directory.NameOf(person.Cell)) == OrganisationNames.Key(cell)
            );
            return Array.ConvertAll(inCell.Length > 0 ? inCell : matches, person => person.Id.Value);
        }
    }

    private bool CanEdit(Viewer viewer, OrganisationId place) =>
        RegisterRights.MayEditMembersOf(place, viewer.Person, referenceData.Current.Directory, viewer.Today);

    private static string? TextOf(Cell cell, Field input, DateOnly today)
    {
        var latest = input.Future ? today.AddYears(YearsAhead) : today;
        if (input.Type == FieldType.Date && DayCells.Read(cell, latest) is { } day)
            return day.ToIso();
        return cell.Text is "" or "-" or "–" ? null : cell.Text;
    }

    private static Refusal? CheckSingleMatch(int matchCount, string name) =>
        matchCount switch
        {
            1 => null,
            0 when name is "" => new("invalid", "Thiếu tên.", "The name is missing."),
            0 => new(
                "invalid",
                $"Không thấy “{name}” trong phạm vi của đồng chí. Đề nghị xem lại tên, ngày sinh hoặc mã.",
                $"“{name}” was not found in your organisations. Check the name, and the date of birth or the code."
            ),
            _ => new(
                "invalid",
                $"Sổ có {matchCount} mục tên “{name}”. Đề nghị ghi thêm chi bộ hoặc mã.",
                $"The register has {matchCount} entries called “{name}”. Add the cell or the code."
            ),
        };

    private static string WordsOf(Refusal refusal, Language language)
    {
        var sentences = refusal.Errors.Values.SelectMany(ofField => ofField).DefaultIfEmpty(refusal.Sentence);
        return string.Join(' ', sentences.Select(sentence => sentence.In(language)));
    }
}
