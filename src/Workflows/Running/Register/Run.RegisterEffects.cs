using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Records;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>How a case changes the register: drawn effects become dated changes of people's rows, of posts, seats and organisations, and of what is noted beside them.</summary>
internal sealed partial class Run
{
    /// <summary>Records as the effects of this very step leave them; the facts stay as they were loaded.</summary>
    private readonly Dictionary<PersonId, MemberRecord> changed = [];

    private MemberRecord? Record(PersonId person) => changed.GetValueOrDefault(person) ?? facts.Member(person, Today);

    /// <summary>False when the register refuses: the token is parked with the sentence. What somebody has just typed is refused while he can still correct it.</summary>
    internal bool ChangeRegister(Token token, string step, IEnumerable<Effect> drawn, IValues values)
    {
        var (effects, hindrance) = Work(step, drawn, values);
        if (hindrance is { } no)
        {
            if (no.Barred is { } barred && by.Person is not null)
                throw new RefusedException(
                    no.At is { } path ? Refusal.At(path, Refusal.SpeakFirst.Code, no.Sentence) : Refusal.SpeakFirst
                )
                {
                    Barred = barred,
                };
            RefuseUnless(
                no.Effect is MemberEffect { Of: null } || definition.Nodes.GetValueOrDefault(step) is not HumanStep,
                no.At is { } at
                    ? Refusal.At(at, "register-refuses", no.Sentence)
                    : new Refusal("register-refuses", no.Sentence.Vi, no.Sentence.En)
            );
            Park(token, no.Sentence.Vi);
            return false;
        }
        if (effects.IsEmpty)
            return true;
        Emit(new RegisterChanged(step, effects));
        if (Concerned is { } subject && changed.GetValueOrDefault(subject) is { } own)
            Emit(new SubjectLookedUp(own.Name, SubjectFacts.Of(own)));
        return true;
    }

    /// <summary>Does one after the other, all or none.</summary>
    private (ImmutableArray<RegisterEffect> Done, Hindrance? Hindrance) Work(
        string step,
        IEnumerable<Effect> drawn,
        IValues values
    )
    {
        var before = Standing();
        var effects = ImmutableArray.CreateBuilder<RegisterEffect>();
        foreach (
            var (effect, row, at) in drawn
                .SelectMany(effect => Rows(effect, values, step))
                .Where(one => one.Effect.When?.Holds(one.Values) != false)
        )
        {
            if (Read(effect, row) is not { } read)
            {
                GoBackTo(before);
                return ([], new(null, Incomplete(effect, row), null, null));
            }
            if (Resolved(read) is not { } found)
                continue;
            // the register may have been told of the death before the case
            if (
                found is MembershipEnded { State: MemberStates.Deceased } death
                && Record(death.Of ?? Concerned!.Value)?.State == death.State
            )
                continue;
            var barred = BarredBy(found);
            if (
                (
                    barred is null ? SentTwice(found, effects) ?? HitsSuccessor(found) ?? Apply(found)
                    : State.Subject.Kind == Subject.OrganisationKind ? SpeakWithInspection
                    : Refusal.SpeakFirst.Sentence
                ) is
                { } reason
            )
            {
                GoBackTo(before);
                return ([], new(found, reason, at, barred));
            }
            effects.Add(found);
        }
        foreach (var ending in EndsOfPosts(effects).Concat(EndsOfLateSeats(effects)).ToArray())
        {
            if (Apply(ending) is null)
                effects.Add(ending);
        }
        return (effects.ToImmutable(), null);
    }

    /// <summary>One decision that sends somebody to two cells on the same day.</summary>
    private Text? SentTwice(RegisterEffect effect, IEnumerable<RegisterEffect> before) =>
        effect is MovedToCell { Of: { } person } move
        && before
            .OfType<MovedToCell>()
            .FirstOrDefault(other => other.Of == person && other.From == move.From && other.Cell != move.Cell)
            is { } other
            ? new(
                $"{NameOf(person)} có hai chi bộ nơi đến: {facts.Organisations.NameOf(other.Cell)} và {facts.Organisations.NameOf(move.Cell)}.",
                $"{NameOf(person)} is sent to two cells: {facts.Organisations.NameOf(other.Cell)} and {facts.Organisations.NameOf(move.Cell)}."
            )
            : null;

    /// <summary>A case follows its ended organisation to the successor. It must not dissolve, rename or elect that one instead.</summary>
    private Text? HitsSuccessor(RegisterEffect effect)
    {
        if (
            effect is not (OrganisationDissolved or OrganisationChanged or SeatsSet)
            || ((TreeEffect)effect).Organisation != State.Organisation
            || State.Subject is not { Kind: Subject.OrganisationKind, Organisation: { } own }
            || own == State.Organisation
            || facts.Organisations.SuccessorAt(own, Today) is null
        )
            return null;
        var ownEffects = EventsSince(1).OfType<RegisterChanged>().SelectMany(change => change.Effects);
        if (ownEffects.OfType<OrganisationDissolved>().Any(dissolved => dissolved.Organisation == own))
            return null;
        var (name, successor) = (State.Subject.Name, facts.Organisations.NameOf(State.Organisation));
        return new(
            $"Hồ sơ này là của {name}, nay không còn hoạt động, nên không áp dụng cho {successor} được. Đề nghị thu hồi hồ sơ.",
            $"This case is about {name}, which has ended. It cannot change {successor}. Withdraw the case."
        );
    }

    private Text Incomplete(Effect effect, IValues row)
    {
        var named =
            effect.Values.GetValueOrDefault("of") is { } of && !IsOrganisation(of, effect.Each)
                ? of.Of(row).Whole
                : null;
        var name = named is { } person ? NameOf(new PersonId(person)) : State.Subject.Name;
        return new(
            $"Hồ sơ còn thiếu thông tin để ghi thay đổi của {name} vào danh sách. Đề nghị bổ sung ở bước đã nhập.",
            $"The case lacks a value that the register needs for {name}. Add it in the step where it is entered."
        );
    }

    /// <summary>What a later step will do to the register as things stand today, or why it could not be done. Nothing is changed.</summary>
    internal (ImmutableArray<RegisterEffect> Effects, Text? Trouble) Foresee(string step, IValues values)
    {
        if (definition.Nodes.GetValueOrDefault(step) is not HumanStep later)
            return ([], null);
        var before = Standing();
        foresees = true;
        try
        {
            var (effects, hindrance) = Work(
                step,
                later.Effects.Where(effect => effect.On is null || effect.On == later.Outcomes[0].Id),
                values
            );
            // until the step is due, a form may still say where, or from when
            var isEarly = hindrance is { Effect: null } && State.WorkItems.Values.All(item => item.Step != step);
            return (effects, isEarly ? null : hindrance?.Sentence);
        }
        finally
        {
            foresees = false;
            GoBackTo(before);
        }
    }

    /// <summary>Another day is looked at: that from which a change is to hold.</summary>
    private bool foresees;

    /// <summary>Said to a committee that rearranges its cells.</summary>
    private static readonly Text SpeakWithInspection = new(
        "Cần trao đổi với Ủy ban Kiểm tra trước khi tiếp tục.",
        "Speak with the inspection commission before you go on."
    );

    /// <param name="Effect">null: a value that it needs is missing</param>
    /// <param name="At">where whom it is about was typed in this very form</param>
    /// <param name="Barred">about whom something else is under way</param>
    private sealed record Hindrance(RegisterEffect? Effect, Text Sentence, string? At, PersonId? Barred);

    private (
        Facts Facts,
        KeyValuePair<PersonId, MemberRecord>[] People,
        int Noted,
        OrganisationId? Founded
    ) Standing() => (facts, [.. changed], noted.Count, Founded);

    private void GoBackTo(
        (Facts Facts, KeyValuePair<PersonId, MemberRecord>[] People, int Noted, OrganisationId? Founded) before
    )
    {
        (facts, Founded) = (before.Facts, before.Founded);
        changed.Clear();
        foreach (var (person, record) in before.People)
            changed.Add(person, record);
        noted.RemoveRange(before.Noted, noted.Count - before.Noted);
    }

    /// <summary>Once, or for each row; At is where the row's member or organisation was typed, when that was in this very form.</summary>
    private static IEnumerable<(Effect Effect, IValues Values, string? At)> Rows(
        Effect effect,
        IValues values,
        string step
    )
    {
        if (effect.Each is not { } path)
            return [(effect, values, null)];
        var typed =
            path.StartsWith(step + ".", StringComparison.Ordinal) ? path[(step.Length + 1)..]
            : path.Contains('.', StringComparison.Ordinal) ? null
            : path;
        var field =
            effect.Values.GetValueOrDefault("of") is PathTerm { Path: var of }
            && !of.Contains('.', StringComparison.Ordinal)
                ? of
                : null;
        return values
            .At(path)
            .Items.Select(
                (item, index) =>
                    (
                        effect,
                        values.InRow(Condition.Row(item)),
                        typed is null || field is null
                            ? null
                            : string.Create(
                                System.Globalization.CultureInfo.InvariantCulture,
                                $"{typed}[{index}].{field}"
                            )
                    )
            );
    }

    /// <summary>The sentence of a refusal; null when the change is made.</summary>
    private Text? Apply(RegisterEffect effect) =>
        effect switch
        {
            MemberEffect member => ApplyTo(member, member.Of ?? Concerned!.Value),
            TreeEffect tree => ChangeTree(tree),
            RecordEffect record => Note(record),
            _ => throw new InvalidOperationException($"Nobody applies {effect.GetType().Name}."),
        };

    private Text? ApplyTo(MemberEffect effect, PersonId person)
    {
        DateOnly? foreseen = foresees && effect.From > Today ? effect.From : null;
        if (Record(person) is not { } record)
        {
            if (effect.Of is not null)
                return new("Không tìm thấy đảng viên này trong danh sách.", "There is no such member in the register.");
            record = new MemberRecord(
                person,
                State.Subject.Name,
                null,
                "",
                "",
                MemberStates.Sympathiser,
                State.Organisation
            );
        }
        if (effect.MayApply(record) is { } reason)
            return new(reason);
        // typed later, it has to have been possible on its own day too
        if (
            effect is MovedToCell or MovedOut or MovedIn or MembershipRestored
            && effect.From < Today
            && !changed.ContainsKey(person)
            && facts.Member(person, effect.From) is { } then
            && effect.MayApply(then) is { } early
        )
            return new(early);
        var after = effect.Apply(record);
        // everybody is counted by exactly one cell on each day of his membership
        if (MemberActs.Homeless(effect, record, after, facts.Organisations, foreseen ?? Today) is { } homeless)
            return homeless;
        changed[person] = after;
        return null;
    }

    private Text? ChangeTree(TreeEffect effect)
    {
        var later = foresees && effect.From > Today;
        var look = new TreeLook(
            facts.Organisations,
            later ? effect.From : Today,
            later ? Instant.StartOf(effect.From) : now,
            SeatsOf,
            (organisation, on) =>
                facts
                    .Roll(organisation, on)
                    .Count(one =>
                        changed.GetValueOrDefault(one.Person) is not { } moved
                        || moved.IsMember && moved.Cell == organisation
                    )
        );
        if (effect.Refusal(look) is { } refused)
            return refused;
        var change = effect.Change(look);
        if (effect is OrganisationFounded)
            Founded = change.Organisations[0].Id;
        facts = facts.With(facts.Organisations.With(change));
        return null;
    }

    /// <summary>What an earlier effect of this very step has founded: members and successors may be sent there.</summary>
    internal OrganisationId? Founded { get; private set; }

    private Text? Note(RecordEffect effect)
    {
        var row = effect.Row;
        var (person, organisation) = effect.Organisation is { } at
            ? ((PersonId?)null, (OrganisationId?)at)
            : (effect.Of, null);
        if (KindOfRecord(row.Kind) is not { } kind)
            return new($"Không có loại ghi nhận “{row.Kind}”.", $"There is no kind of record “{row.Kind}”.");
        if (effect is RecordChanged or Recorded { Which: not null } && effect.Replaced is null)
            return new(
                $"Chưa có ghi nhận nào về “{kind.Name.Vi}” để sửa.",
                $"Nothing is noted of “{kind.Name.En}” yet."
            );
        // an office may note how one of its own records ended, also after its last day
        if (
            effect.Replaced is { } replaced
            && facts.Rules.OfficeKind(row.Kind, Today) is null
            && Records(row.Kind, person, organisation).FirstOrDefault(one => one.Id == replaced)
                is { To: { } ended, State: not RegisterRecord.UnderReview }
            && ended < Today
        )
            return new(
                $"Dòng này đã hết hiệu lực từ {ended.AddDays(1):dd/MM/yyyy}.",
                $"It has lapsed since {ended.AddDays(1):dd/MM/yyyy}."
            );
        if (
            kind.Unique is { } unique
            && Value.At(row.Data, unique).Print() is { Length: > 0 } number
            && facts.IsRecordNumberTaken(new(row.Kind, unique, number, person))
        )
            return new($"Số {number} đã cấp cho người khác.", $"Number {number} belongs to somebody else.");
        noted.Add((person, organisation, effect.Replaced, row));
        return null;
    }

    /// <summary>The effect with all that decides written into it: whom, where, the roster, the row that is replaced. Null: it is about nobody.</summary>
    private RegisterEffect? Resolved(RegisterEffect effect) =>
        effect switch
        {
            MemberEffect => effect.Of is null && Concerned is null ? null : effect,
            PostGiven given => given with
            {
                Of = given.Of ?? Concerned,
                Organisation = given.Organisation ?? State.Organisation,
                PersonName = NameOf(given.Of ?? Concerned),
            },
            PostEnded { Everywhere: true } ended => ended with { Of = ended.Of ?? Concerned },
            PostEnded ended => ended with
            {
                Of = ended.Of ?? (ended.Role is null ? Concerned : null),
                Organisation = ended.Organisation ?? State.Organisation,
            },
            SeatsSet set => set with
            {
                Organisation = set.Organisation ?? State.Organisation,
                Rows = set.Rows.IsDefault ? [] : [.. set.Rows.Select(seat => seat with { Name = NameOf(seat.Member) })],
            },
            TreeEffect tree => tree with { Organisation = tree.Organisation ?? State.Organisation },
            RecordEffect record => Resolved(record),
            _ => effect,
        };

    private RecordEffect Resolved(RecordEffect effect)
    {
        effect = WithKeeper(effect);
        if (effect.Of is null && effect.Organisation is null)
            effect =
                Concerned is { } person && KindOfRecord(effect.Row.Kind)?.OfOrganisations != true
                    ? effect with
                    {
                        Of = person,
                    }
                    : effect with
                    {
                        Organisation = State.Subject.Organisation ?? State.Organisation,
                    };
        var all = Records(effect.Row.Kind, effect.Organisation is null ? effect.Of : null, effect.Organisation);
        var latest = all.LastOrDefault(row => IsAbout(effect.Row, row));
        if (effect is Recorded recorded)
            return
                (
                    recorded.Which is { } named ? all.FirstOrDefault(row => row.Id == named)
                    : recorded.Replaces ? latest
                    : null
                )
                    is { } former
                ? recorded with
                {
                    Replaced = former.Id,
                    Which = null,
                }
                : recorded;
        var change = (RecordChanged)effect;
        if ((change.Which is { } which ? all.FirstOrDefault(row => row.Id == which) : latest) is not { } before)
            return change;
        var values = JsonNode.Parse(before.Data.GetRawText())!.AsObject();
        if (change.Values is { } given)
            foreach (var value in given.EnumerateObject())
                values[value.Name] = JsonNode.Parse(value.Value.GetRawText());
        return change with
        {
            Replaced = before.Id,
            Which = null,
            From = change.From == default ? before.From : change.From,
            Until = change.Until ?? before.To,
            Values = JsonSerializer.SerializeToElement(values),
        };
    }

    /// <summary>Whether a row says something of the same year and object, or whatever else tells rows of the kind apart.</summary>
    private bool IsAbout(RegisterRecord said, RegisterRecord row) =>
        KindOfRecord(row.Kind) is not { } kind
        || kind.Keys.All(key =>
            Value.At(said.Data, key) is var asked && (asked.IsEmpty || asked.IsSameAs(Value.At(row.Data, key)))
        );

    private string NameOf(PersonId? person) =>
        person is { } id ? Record(id)?.Name ?? facts.Organisations.NameOf(id) ?? "" : "";

    /// <summary>Null when a value that it needs is missing.</summary>
    private RegisterEffect? Read(Effect effect, IValues values)
    {
        // The discriminator has to come first.
        var json = new JsonObject { ["kind"] = effect.Kind };
        foreach (var (name, term) in effect.Values)
        {
            if (term.Of(values) is not { IsEmpty: false } value)
                continue;
            if (name.Split('.', 2) is ["values", var noted])
                ((JsonObject)(json["values"] ??= new JsonObject()))[noted] = value.ToJson();
            else if (name == "rows")
                json[name] = Roster(effect, value, values);
            // one word for people and organisations: what the path holds says which
            else
                json[name == "of" && IsOrganisation(term, effect.Each) ? "organisation" : name] = value.ToJson();
        }
        try
        {
            return json.Deserialize<RegisterEffect>(CaseJson.Options);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Who is on a roster: the members named in rows, or those who were there before the last election.</summary>
    private JsonArray Roster(Effect effect, Value rows, IValues values)
    {
        if (rows.Print() != SeatsSet.Former)
            return
            [
                .. rows
                    .Items.Select(row =>
                        Value.At(Condition.Row(row).Json, row is ObjectValue ? "member" : "row").Number
                    )
                    .OfType<decimal>()
                    .Select(member => (JsonNode)new JsonObject { ["member"] = (int)member }),
            ];
        var organisation = effect.Values.GetValueOrDefault("organisation")?.Of(values).Number is { } at
            ? new OrganisationId((int)at)
            : State.Organisation;
        // as it was noted before this very step annuls it
        var electedOn = facts.Records(RecordKinds.Congress, null, organisation) is [.., var congress]
            ? Value.At(congress.Data, "heldOn").Day
            : null;
        return
        [
            .. SeatsSet
                .RosterBefore(
                    facts.Organisations,
                    organisation,
                    effect.Values["body"].Of(values).Print(),
                    Today,
                    electedOn
                )
                .Select(seat => (JsonNode)new JsonObject { ["member"] = seat.Member.Value }),
        ];
    }

    private bool IsOrganisation(Term term, string? each)
    {
        if (term is not PathTerm { Path: var path })
            return false;
        if (SystemPaths.Find(path, facts.Organisations.Roles) is { } system)
            return system.Type == "organisation";
        var names = ((each is null ? "" : each + ".") + path).Split('.');
        var fields = definition.Nodes.GetValueOrDefault(names[0]) is HumanStep step ? step.Fields : [];
        Field? found = null;
        foreach (var name in names.Skip(1))
            (found, fields) = (
                fields.FirstOrDefault(field => field.Id == name),
                fields.FirstOrDefault(field => field.Id == name)?.Fields ?? []
            );
        return found?.Type == FieldType.Organisation;
    }
}
