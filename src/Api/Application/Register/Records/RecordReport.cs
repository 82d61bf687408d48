using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Organisations;
using Procedures.Records;
using Procedures.Rules;

namespace Procedures.Api.Application.Register.Records;

/// <summary>The unit and the period that are shown.</summary>
internal sealed record RecordScope(
    ReferenceData ReferenceData,
    OrganisationId Unit,
    FigurePeriod Period,
    DateOnly Today,
    Language Language
)
{
    /// <summary>The part of the period that has passed.</summary>
    public FigurePeriod Counted => Period.Until(Today);
}

/// <summary>Puts the records of one kind, and their figures, into words.</summary>
internal sealed class RecordReport(RecordScope scope, string id, RecordRule kind, ImmutableArray<KeptRecord> records)
{
    private readonly RecordCounter counter = new(
        kind,
        scope.Unit,
        scope.Counted,
        scope.ReferenceData.Directory,
        scope.ReferenceData.Rules
    );

    public ImmutableArray<RecordCount> Counts =>
        field.IsDefault ? field = [.. kind.Figures.Select(figure => counter.Count(figure, records))] : field;

    /// <summary>False if the unit has no such record and needs none. It then gets no row of zeros.</summary>
    public bool IsInUse => !records.IsEmpty || Counts.Any(count => !count.Parts.IsEmpty);

    /// <summary>The records of the period, or those that have not ended by its last day.</summary>
    public IEnumerable<KeptRecord> Current =>
        kind.ListsEvents
            ? records.Where(record => scope.Counted.Covers(record.Record.From))
            : records.Where(record => !record.HasEnded(scope.Counted.Last));

    // The last day would reveal the date of the sanction.
    private bool ShowsLastDay => !kind.ListsEvents && kind.EndedBy != RecordKinds.Sanction;

    public IEnumerable<string> Columns()
    {
        foreach (var field in kind.Fields)
            yield return Say(field.Name);
        yield return Say(kind.ListsEvents ? new("Ngày", "Date") : new("Từ ngày", "From"));
        if (ShowsLastDay)
            yield return Say(new("Đến hết ngày", "Until"));
    }

    public RecordBookView ToView() =>
        new(id, Say(kind.Name), AddressOf(figure: null), [.. kind.Figures.Select(ViewOf)]);

    public RecordFigureView ViewOf(Text name, RecordCount count)
    {
        var number = scope.Language.Number(count.Number);
        var words = count.Whole switch
        {
            null => number,
            0 => "–",
            { } whole =>
                $"{number}/{scope.Language.Number(whole)} ({Percent.FormatWithDecimals(count.Number, whole, scope.Language)})",
        };
        return new(Say(name), count.Number, count.Whole, words);
    }

    /// <summary>The members whom the fields of a record name.</summary>
    public IEnumerable<PersonId> PeopleIn(KeptRecord record) =>
        kind
            .Fields.Where(field => field.Type == RecordField.Member)
            .Select(field => record[field.Id].Whole)
            .OfType<int>()
            .Select(person => new PersonId(person));

    public RecordRowView RowOf(KeptRecord record, IReadOnlyDictionary<PersonId, string> names)
    {
        List<string> values =
        [
            .. kind.Fields.Select(field => Print(field, record[field.Id], names)),
            record.Record.From.Print(),
        ];
        if (ShowsLastDay)
            values.Add(Value.Of(record.Record.To).Print());
        return new(record.Member?.Name ?? NameOf(record.Organisation!.Value), values);
    }

    private RecordFigureView ViewOf(RecordFigure figure, int index)
    {
        var aim =
            figure.Aim is { } rule && scope.ReferenceData.Rules.TryAt(rule, scope.Counted.Last, out var value)
                ? value.Short
                : null;
        return ViewOf(figure.Name, Counts[index]) with
        {
            Aim = aim?.In(scope.Language),
            Address = AddressOf($"{index}"),
        };
    }

    private string Print(RecordField field, Value value, IReadOnlyDictionary<PersonId, string> names) =>
        (field.Type, value.Whole) switch
        {
            (RecordField.Member, { } person) => names.GetValueOrDefault(new(person), ""),
            (RecordField.Organisation, { } organisation) => NameOf(new(organisation)),
            _ => counter
                .OptionsOf(field.Id)
                .FirstOrDefault(option => option.Id == value.Print())
                ?.Label.In(scope.Language)
                ?? value.Print(),
        };

    /// <summary>Every commune has a "Chi bộ thôn 1", so a unit further below is named together with its parent.</summary>
    private string NameOf(OrganisationId organisation)
    {
        var directory = scope.ReferenceData.Directory;
        var name = directory.LabelOf(organisation).In(scope.Language);
        if (organisation == scope.Unit || directory.Find(organisation) is null)
            return name;
        return directory.ParentAt(organisation, scope.Today) is { } parent && parent != scope.Unit
            ? $"{name}, {directory.LabelOf(parent).In(scope.Language)}"
            : name;
    }

    private string AddressOf(string? figure) =>
        Addresses.WithQuery(
            $"/units/{scope.Unit}/records/{Uri.EscapeDataString(id)}",
            ("period", FormPeriods.IdOf(scope.Period)),
            ("figure", figure)
        );

    private string Say(Text text) => text.In(scope.Language);
}
