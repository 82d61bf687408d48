using System.Collections.Frozen;
using Procedures.Api.Storage.Register.People;
using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>What a view needs besides the case: the viewer, the language, the time and the cached reference data.</summary>
/// <param name="UserNames">sign-in names of the persons that the view names</param>
public sealed record ViewContext(
    Viewer Viewer,
    Language Language,
    Instant Now,
    OrganisationDirectory Organisations,
    CompetenceTable Competence,
    RuleBook Rules,
    Calendars Calendars,
    IReadOnlyDictionary<PersonId, string> UserNames
)
{
    /// <summary>The names of members who hold no post and appear in the view.</summary>
    public IReadOnlyDictionary<PersonId, string> Members { get; init; } = FrozenDictionary<PersonId, string>.Empty;

    /// <summary>
    /// The current names of the people in <see cref="UserNames"/>. A task stores the names from when it was opened.
    /// </summary>
    public IReadOnlyDictionary<PersonId, string> AssigneeNames { get; init; } =
        FrozenDictionary<PersonId, string>.Empty;

    /// <summary>The people who share a name with somebody of their own cell.</summary>
    public NamesakeGroups Namesakes { get; init; } = NamesakeGroups.None;

    /// <summary>Those of the <see cref="UserNames"/> whose accounts cannot open restricted work.</summary>
    public ImmutableHashSet<PersonId> Unconfirmed { get; init; } = [];

    /// <summary>Where each procedure is in use. In a simulation, all are in use everywhere.</summary>
    public ProcedureUse InUse { get; init; } =
        new(RolloutSwitches.Untouched, firstDays: [], DefinitionCatalogue.Empty, Organisations);

    /// <summary>The province whose own rule values apply.</summary>
    public string? Province { get; init; }

    /// <summary>
    /// A view of a past moment sets this, so that organisations have the names that they had then. Null: now.
    /// </summary>
    public Instant? NamedAt { get; init; }

    public DateOnly Today => Now.Day;
    public bool English => Language == Language.English;

    public string Number(decimal number) => Language.Number(number);

    /// <summary>Returns the text in the viewer's language.</summary>
    public string Say(Text text) => text.In(Language);

    public string Say(string vi, string en) => Language.Say(vi, en);

    public string OrganisationName(OrganisationId id) => Say(OrganisationLabel(id));

    public Text OrganisationLabel(OrganisationId id) =>
        NamedAt is { } then && Organisations.Find(id)?.WithNameAt(then) is { } named
            ? new(named.Name, named.NameEn)
            : Organisations.LabelOf(id);

    /// <summary>Translates a text and fills in today's rule values.</summary>
    public string SayWithRuleValues(Text text) =>
        Say(
            Merge.FillRules(text, id =>
                Rules.TryAt(id, Today, out var rule) ? rule.Short ?? new(rule.Vi, rule.En) : new("")
            )
        );

    /// <summary>Whether one of the chosen procedures is in use where the viewer holds a post, or below.</summary>
    public bool Uses(Func<Definition, bool> isChosen) =>
        InUse.Board.IsUntouched || Viewer.Posts.Any(post => InUse.IsAnyInUseWithin(isChosen, post.Organisation, Today));

    /// <summary>Returns the field as this viewer may read it, because its label could reveal a sanction.</summary>
    public Field WithSafeLabels(Field field, CaseState @case, Definition definition) =>
        field.ShownWhen is null
        || !Viewer.IsUnconfirmed && SanctionWords.AreVisibleTo(Viewer.Person, @case, Organisations, Today)
            ? field
            : SanctionWords.WithNeutralLabel(field, definition);

    public ImmutableArray<Field> WithSafeLabels(ImmutableArray<Field> fields, CaseState @case, Definition definition) =>
        [.. fields.Select(field => WithSafeLabels(field, @case, definition))];

    public OrganisationReference Organisation(OrganisationId id) =>
        Organisations.Find(id) is null
            ? new(id.Value, OrganisationName(id), OrganisationTypes.Cell)
            : new(id.Value, OrganisationName(id), Organisations.TypeAt(id, Today))
            {
                Label = string.Join(", ", WithCommune(id)),
            };

    /// <summary>
    /// Whether the viewer sees several communes. Every commune has a "Chi bộ thôn 1", so such a viewer also needs the commune's name.
    /// </summary>
    public bool SeesSeveralCommunes =>
        Viewer.Sees(OrganisationDirectory.Everywhere)
        || (Viewer.Posts.Length > 1 && Viewer.Posts.DistinctBy(post => CommuneOf(post.Organisation)).Count() > 1);

    /// <summary>"Chi bộ thôn 3, Đảng bộ xã A": the organisation and the next one above it, the province left out.</summary>
    public string OrganisationWithParents(OrganisationId id)
    {
        if (Organisations.Find(id) is null)
            return OrganisationName(id);
        return string.Join(", ", NamesAbove(id).Prepend(OrganisationName(id)));
    }

    /// <summary>The parent, and the commune where the viewer needs it. The province is left out.</summary>
    public IEnumerable<string> NamesAbove(OrganisationId id) =>
        Organisations.ParentAt(id, Today) is { } parent && parent != Organisations.Root ? WithCommune(parent) : [];

    private string[] WithCommune(OrganisationId id)
    {
        var name = OrganisationName(id);
        if (!SeesSeveralCommunes)
            return [name];
        var commune = OrganisationName(CommuneOf(id));
        var namesCommune = name.EndsWith(
            commune.Replace("Đảng bộ ", "", StringComparison.Ordinal),
            StringComparison.Ordinal
        );
        return namesCommune ? [name] : [name, commune];
    }

    /// <summary>Returns the organisation directly below the province that contains the given one.</summary>
    private OrganisationId CommuneOf(OrganisationId id) =>
        Organisations.AncestorsAt(id, Today) is [.., var commune, _] ? commune : id;

    /// <summary>The working days that count for an organisation.</summary>
    public WorkingCalendar CalendarOf(OrganisationId id) => Calendars.Get(id, Organisations, Today);

    public string Role(string role) => Organisations.LabelOfPost(role, at: null, Today).In(Language);

    /// <summary>The name of a post as the organisation calls it.</summary>
    public string Role(string role, OrganisationId at) => Organisations.LabelOfPost(role, at, Today).In(Language);

    /// <summary>The role inside a sentence: "bí thư chi bộ".</summary>
    public string RoleInSentence(string role) => Role(role).LowerFirst();

    public AssigneeView Assignee(Assignee assignee) =>
        new(
            UserNames.GetValueOrDefault(assignee.Person),
            Names()
                .GetName(
                    assignee.Person,
                    KnownNameOf(assignee.Person) ?? AssigneeNames.GetValueOrDefault(assignee.Person, assignee.Name)
                ),
            Role(assignee.Role),
            OrganisationName(assignee.Organisation),
            assignee.How,
            assignee.Person.Value
        );

    /// <summary>Returns the rule that names people for this viewer.</summary>
    public DistinctNames Names() => new(Namesakes, Language, this);

    public string NameOf(PersonId person) => Names().GetName(person, BareNameOf(person));

    /// <summary>Returns the name without the note that tells namesakes apart.</summary>
    public string BareNameOf(PersonId person) => KnownNameOf(person) ?? "#" + person;

    private string? KnownNameOf(PersonId person) => Organisations.NameOf(person) ?? Members.GetValueOrDefault(person);
}
