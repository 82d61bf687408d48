using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Applies the effects of a step to the register.</summary>
internal sealed class RegisterEffects(Run run) : RunPart(run)
{
    /// <summary>
    /// Applies the effects. If the register rejects one, parks the token and returns false. The whole command is refused instead for a
    /// barred person, a mistyped arrival date, or a task's effect on anything but the subject's membership.
    /// </summary>
    internal bool ChangeRegister(Token token, string step, IEnumerable<Effect> stepEffects, IValues values)
    {
        var (effects, failure) = ApplyAll(step, stepEffects, values, CheckedOn.Today);
        if (failure is { } failed)
        {
            if (failed.Barred is { } barred && By.Person is not null)
                throw new RefusedException(
                    failed.At is { } path
                        ? Refusal.ForField(path, Refusal.SpeakFirst.Code, failed.Sentence)
                        : Refusal.SpeakFirst with
                        {
                            Sentence = failed.Effect is TreeEffect ? failed.Sentence : Refusal.SpeakFirst.Sentence,
                        }
                )
                {
                    Barred = barred,
                };
            var node = Definition.Nodes.GetValueOrDefault(step);
            var mayWait = failed.Effect is MemberEffect { Of: null } || node is not HumanStep;
            var isMistypedDay =
                By.Person is not null
                && node is not RegisterChange
                && Run.PendingRegister.ArrivesTooEarly(failed.Effect);
            var isMistypedValue = By.Person is not null && node is HumanStep && failed.IsOfValue;
            RefuseUnless(
                mayWait && !isMistypedDay && !isMistypedValue,
                failed.At is { } at
                    ? Refusal.ForField(at, "register-refuses", failed.Sentence)
                    : new Refusal("register-refuses", failed.Sentence.Vi, failed.Sentence.En)
            );
            Run.Park(token, failed.Sentence, failed.Lacking);
            return false;
        }
        if (effects.IsEmpty)
            return true;
        Emit(new RegisterChanged(step, effects));
        if (Concerned is { } subject && Run.PendingRegister.Changed(subject) is { } changedSubject)
            Emit(new SubjectLookedUp(changedSubject.Name, SubjectFacts.From(changedSubject)));
        return true;
    }

    /// <summary>Applies the effects in order, either all or none.</summary>
    private (ImmutableArray<RegisterEffect> Done, Failure? Failure) ApplyAll(
        string step,
        IEnumerable<Effect> stepEffects,
        IValues values,
        CheckedOn day
    )
    {
        var before = Run.PendingRegister.Save();
        var effects = ImmutableArray.CreateBuilder<RegisterEffect>();
        foreach (
            var (effect, row, at) in stepEffects
                .SelectMany(effect => ExpandPerRow(effect, values, step))
                .Where(entry => entry.Effect.When?.Holds(entry.Values) != false)
        )
        {
            if (Read(effect, row) is not { } unresolved)
            {
                Run.PendingRegister.RollBackTo(before);
                Term[] lacking =
                [
                    .. effect.Values.Values.Where(term => effect.Each is null && term.Evaluate(row).IsEmpty),
                ];
                return ([], new(null, MissingValueError(effect, row), null, null, lacking));
            }
            if (Run.Bars.WithoutRemoved(Resolve(unresolved)) is not { } resolved)
                continue;
            // the death may have been recorded in the register before it was entered in the case
            if (
                resolved is MembershipEnded { State: MemberStates.Deceased } death
                && Run.PendingRegister.Member(death.Of ?? Concerned!.Value)?.State == death.State
            )
                continue;
            var barred = Run.Bars.FindBarredPerson(resolved);
            var reason = barred is null
                ? DoubleMoveError(resolved, effects)
                    ?? SuccessorError(resolved)
                    ?? Run.PendingRegister.Apply(resolved, day)
                : BarredSentence(resolved, barred.Value);
            if (reason is not null)
            {
                var valueFault = barred is null ? Run.PendingRegister.FaultOfValues(resolved) : null;
                var isOfValue = valueFault?.Sentence == reason;
                Run.PendingRegister.RollBackTo(before);
                var field = isOfValue ? at ?? FieldOf(valueFault!.Field, effect, step) : at;
                return ([], new(resolved, reason, field, barred) { IsOfValue = isOfValue });
            }
            if (resolved is MemberEffect ofMember)
                effects.AddRange(Run.PendingRegister.AcrossMergers(ofMember));
            else
                effects.Add(resolved);
        }
        foreach (
            var ending in EndsOfPosts(effects).Concat(EndsOnMoving(effects)).Concat(EndsOfLateSeats(effects)).ToArray()
        )
        {
            if (Run.PendingRegister.Apply(ending, day) is null)
                effects.Add(ending);
        }
        return (effects.ToImmutable(), null);
    }

    /// <summary>The field of the step's form from which an effect takes a value; null if it comes from elsewhere.</summary>
    private string? FieldOf(string value, Effect effect, string step) =>
        effect.Values.GetValueOrDefault(value) is PathTerm { Path: var path }
            ? (Definition.Nodes.GetValueOrDefault(step) as HumanStep)?.Field(path)?.Id
            : null;

    /// <summary>Returns an error if one decision sends a member to two cells on the same day.</summary>
    private Text? DoubleMoveError(RegisterEffect effect, IEnumerable<RegisterEffect> before) =>
        effect is MovedToCell { Of: { } person } move
        && before
            .OfType<MovedToCell>()
            .FirstOrDefault(other => other.Of == person && other.From == move.From && other.Cell != move.Cell)
            is { } other
            ? new(
                $"{Run.Names.NameOf(person)} có hai chi bộ nơi đến: {Facts.Organisations.NameOf(other.Cell)} và {Facts.Organisations.NameOf(move.Cell)}.",
                $"{Run.Names.NameOf(person)} has two destination cells: "
                    + $"{Facts.Organisations.NameOf(other.Cell)} and {Facts.Organisations.NameOf(move.Cell)}."
            )
            : null;

    /// <summary>
    /// A case follows its ended organisation to the successor. Returns an error if it would then dissolve or rename the
    /// successor, or fill its seats.
    /// </summary>
    private Text? SuccessorError(RegisterEffect effect)
    {
        if (
            effect is not (OrganisationDissolved or OrganisationChanged or SeatsSet)
            || ((TreeEffect)effect).Organisation != State.Organisation
            || State.Subject is not { Kind: Subject.OrganisationKind, Organisation: { } original }
            || original == State.Organisation
            || Facts.Organisations.SuccessorAt(original, Today) is null
        )
            return null;
        var effectsOfCase = Run.EventsSince(1).OfType<RegisterChanged>().SelectMany(change => change.Effects);
        if (effectsOfCase.OfType<OrganisationDissolved>().Any(dissolved => dissolved.Organisation == original))
            return null;
        var name = State.Subject.Name;
        var successor = Facts.Organisations.NameOf(State.Organisation);
        return new(
            $"Hồ sơ này là của {name}, nay không còn hoạt động, nên không áp dụng cho {successor} được. Đề nghị thu hồi hồ sơ.",
            $"This case is about {name}, which no longer exists, and cannot be applied to {successor}. "
                + "Withdraw the case."
        );
    }

    /// <summary>
    /// The refusal names the barred person only if that person was chosen for an office. A merger moves everybody, so a
    /// name there would reveal that a case exists.
    /// </summary>
    private Text BarredSentence(RegisterEffect effect, PersonId person)
    {
        if (effect is TreeEffect && person != Concerned)
            return Votes.Causes.Barred(Run.Names.NameOf(person));
        return State.Subject.Kind == Subject.OrganisationKind ? SpeakWithInspection : Refusal.SpeakFirst.Sentence;
    }

    private Text MissingValueError(Effect effect, IValues row)
    {
        var named =
            effect.Values.GetValueOrDefault("of") is { } of && !IsOrganisation(of, effect.Each)
                ? of.Evaluate(row).Whole
                : null;
        var name = named is { } person ? Run.Names.NameOf(new PersonId(person)) : State.Subject.Name;
        return new(
            $"Hồ sơ còn thiếu thông tin để ghi thay đổi của {name} vào danh sách. Đề nghị bổ sung ở bước đã nhập.",
            $"Some information needed to update the register for {name} is missing. Add it in the relevant step."
        );
    }

    /// <summary>Previews what a later step would do to the register as of today, or why it would fail. Nothing is changed.</summary>
    internal (ImmutableArray<RegisterEffect> Effects, Text? Trouble) Preview(string step, IValues values)
    {
        if (Definition.Nodes.GetValueOrDefault(step) is not HumanStep later)
            return ([], null);
        var before = Run.PendingRegister.Save();
        try
        {
            var (effects, failure) = ApplyAll(
                step,
                later.Effects.Where(effect => effect.On is null || effect.On == later.Outcomes[0].Id),
                values,
                CheckedOn.ItsFirstDay
            );
            // until the step is due, a form may still supply the missing place or date
            var isEarly = failure is { Effect: null } && State.WorkItems.Values.All(item => item.Step != step);
            return (effects, isEarly ? null : failure?.Sentence);
        }
        finally
        {
            Run.PendingRegister.RollBackTo(before);
        }
    }

    /// <summary>The refusal for a committee that rearranges its cells.</summary>
    private static readonly Text SpeakWithInspection = new(
        "Cần trao đổi với Ủy ban Kiểm tra trước khi tiếp tục.",
        "Contact the inspection commission before continuing."
    );

    /// <param name="Effect">null: a value that it needs is missing</param>
    /// <param name="At">the path of the field in the current form that names the effect's subject</param>
    /// <param name="Barred">the person who is barred from the change</param>
    private sealed record Failure(
        RegisterEffect? Effect,
        Text Sentence,
        string? At,
        PersonId? Barred,
        Term[]? Lacking = null
    )
    {
        /// <summary>One of the effect's values would make the member invalid.</summary>
        public bool IsOfValue { get; init; }
    }

    /// <summary>
    /// Expands an effect: once, or once for each row. At is the field that names the row's member or organisation, if
    /// it is in the current form.
    /// </summary>
    internal static IEnumerable<(Effect Effect, IValues Values, string? At)> ExpandPerRow(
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
            .GetValue(path)
            .Items.Select(
                (item, index) =>
                    (
                        effect,
                        values.InRow(Condition.AsRow(item)),
                        typed is null || field is null
                            ? null
                            : string.Create(CultureInfo.InvariantCulture, $"{typed}[{index}].{field}")
                    )
            );
    }

    /// <summary>
    /// Fills in everything that the effect depends on: the person, the organisation, the roster and the replaced row.
    /// Null: it is about nobody.
    /// </summary>
    private RegisterEffect? Resolve(RegisterEffect effect) =>
        effect switch
        {
            MemberEffect => effect.Of is null && Concerned is null ? null : effect,
            PostGiven given => given with
            {
                Of = given.Of ?? Concerned,
                Organisation = given.Organisation ?? State.Organisation,
                PersonName = Run.Names.NameOf(given.Of ?? Concerned),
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
                Rows = set.Rows.IsDefault
                    ? []
                    : [.. set.Rows.Select(seat => seat with { Name = Run.Names.NameOf(seat.Member) })],
            },
            TreeEffect tree => tree with { Organisation = tree.Organisation ?? State.Organisation },
            RecordEffect record => Resolve(record),
            _ => effect,
        };

    internal RecordEffect Resolve(RecordEffect effect)
    {
        effect = Run.RegisterValues.WithKeeper(effect);
        if (effect.Of is null && effect.Organisation is null)
            effect =
                Concerned is { } person && Run.RegisterValues.KindOfRecord(effect.Row.Kind)?.OfOrganisations != true
                    ? effect with
                    {
                        Of = person,
                    }
                    : effect with
                    {
                        Organisation = State.Subject.Organisation ?? State.Organisation,
                    };
        var all = Run.PendingRegister.Records(
            effect.Row.Kind,
            effect.Organisation is null ? effect.Of : null,
            effect.Organisation
        );
        var latest = all.LastOrDefault(row => HasSameKeys(effect.Row, row));
        if (effect is Recorded recorded)
        {
            var former = recorded.Replaces ? latest : null;
            if (recorded.Which is { } id)
                former = all.FirstOrDefault(row => row.Id == id);
            return former is null ? recorded : recorded with { Replaced = former.Id, Which = null };
        }
        var change = (RecordChanged)effect;
        if ((change.Which is { } which ? all.FirstOrDefault(row => row.Id == which) : latest) is not { } before)
            return change;
        var values = JsonObject.Create(before.Data)!;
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

    /// <summary>Whether two records have the same key values, such as the year and the object.</summary>
    private bool HasSameKeys(RegisterRecord wanted, RegisterRecord row) =>
        Run.RegisterValues.KindOfRecord(row.Kind) is not { } kind
        || kind.Keys.All(key =>
            Value.GetValue(wanted.Data, key) is var keyValue
            && (keyValue.IsEmpty || keyValue.IsSameAs(Value.GetValue(row.Data, key)))
        );

    /// <summary>Builds a register effect from the configured one; null if a value that it needs is missing.</summary>
    internal RegisterEffect? Read(Effect effect, IValues values)
    {
        // The discriminator has to come first.
        var json = new JsonObject { ["kind"] = effect.Kind };
        foreach (var (name, term) in effect.Values)
        {
            if (term.Evaluate(values) is not { IsEmpty: false } value)
                continue;
            if (name.Split('.', 2) is ["values", var valueName])
                ((JsonObject)(json["values"] ??= new JsonObject()))[valueName] = value.ToJson();
            else if (name == "rows")
                json[name] = Roster(effect, value, values);
            else if (name == "of" && term is not PathTerm && value.Print() == SeatsSet.Former)
                RestorePost(json, effect, values);
            // "of" names either a person or an organisation; the type of the path decides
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

    /// <summary>Builds a roster: the members named in rows, or those who were on it before the last election.</summary>
    private JsonArray Roster(Effect effect, Value rows, IValues values)
    {
        if (rows.Print() != SeatsSet.Former)
            return
            [
                .. rows
                    .Items.Select(row =>
                        Value.GetValue(Condition.AsRow(row).Json, row is ObjectValue ? "member" : "row").Number
                    )
                    .OfType<decimal>()
                    .Select(member => (JsonNode)new JsonObject { ["member"] = (int)member }),
            ];
        var organisation = PlaceOf(effect, values);
        var electedOn = LastCongress(organisation);
        var body = effect.Values["body"].Evaluate(values).Print();
        var roster = SeatsSet.RosterBefore(Facts.Organisations, organisation, body, Today, electedOn);
        // loads them together
        _ = Facts.Members([.. roster.Select(seat => seat.Member)], Today);
        return
        [
            .. roster
                .Where(seat => !HasMovedAway(seat.Member, organisation, electedOn))
                .Select(seat => (JsonNode)new JsonObject { ["member"] = seat.Member.Value }),
        ];
    }

    /// <summary>Gives a post back to its holder before the last congress. Without such a holder, the post ends.</summary>
    private void RestorePost(JsonObject json, Effect effect, IValues values)
    {
        var organisation = PlaceOf(effect, values);
        var role = effect.Values.GetValueOrDefault("role")?.Evaluate(values).Print() ?? "";
        var electedOn = LastCongress(organisation);
        var former = Facts
            .Organisations.PostAt(organisation, role, electedOn?.AddDays(-1) ?? Today)
            .FirstOrDefault(post => !HasMovedAway(post.Person, organisation, electedOn));
        if (former is null)
            json["kind"] = "post-ended";
        else
            json["of"] = former.Person.Value;
    }

    private OrganisationId PlaceOf(Effect effect, IValues values) =>
        effect.Values.GetValueOrDefault("organisation")?.Evaluate(values).Number is { } at
            ? new OrganisationId((int)at)
            : State.Organisation;

    /// <summary>The day of the congress as it was recorded before this step annuls it.</summary>
    private DateOnly? LastCongress(OrganisationId organisation) =>
        Facts.Records(RecordKinds.Congress, null, organisation) is [.., var congress]
            ? Value.GetValue(congress.Data, "heldOn").Day
            : null;

    /// <summary>Whether somebody who belonged to the organisation on a day belongs to another one now.</summary>
    private bool HasMovedAway(PersonId person, OrganisationId organisation, DateOnly? since) =>
        since is { } day
        && Facts.Member(person, Today) is { } now
        && !Facts.Organisations.IsWithin(now.Cell, organisation, Today)
        && Facts.Member(person, day) is { } then
        && Facts.Organisations.IsWithin(then.Cell, organisation, day);

    internal bool IsOrganisation(Term term, string? rowsPath)
    {
        if (term is not PathTerm { Path: var path })
            return false;
        if (SystemPaths.Find(path, Facts.Organisations.Roles) is { } system)
            return system.Type == "organisation";
        var names = ((rowsPath is null ? "" : rowsPath + ".") + path).Split('.');
        var fields = Definition.Nodes.GetValueOrDefault(names[0]) is HumanStep step ? step.Fields : [];
        Field? found = null;
        foreach (var name in names.Skip(1))
        {
            found = fields.FirstOrDefault(field => field.Id == name);
            fields = found?.Fields ?? [];
        }
        return found?.Type == FieldType.Organisation;
    }

    /// <summary>Ends the posts and seats of a member who leaves the Party or the province, even if the workflow does not say so.</summary>
    private IEnumerable<RegisterEffect> EndsOfPosts(IReadOnlyCollection<RegisterEffect> effects) =>
        from leaving in effects.OfType<MemberEffect>()
        where leaving is MembershipEnded or StruckOffProbationary or MovedOut
        let person = leaving.Of ?? Concerned
        where !effects.Any(other => other is PostEnded { Everywhere: true } && (other.Of ?? Concerned) == person)
        let ending = new PostEnded(leaving.From, Everywhere: true) { Of = person, Organisation = State.Organisation }
        let change = ending.ComputeChange(TreeContext.Create(Facts.Organisations, Now))
        where change.Posts.Length + change.Seats.Length > 0
        select ending;

    /// <summary>Ends what a member holds in the organisations that they move out of, even if the workflow does not say so.</summary>
    private IEnumerable<RegisterEffect> EndsOnMoving(IReadOnlyCollection<RegisterEffect> effects) =>
        from move in effects.OfType<MovedToCell>()
        let person = move.Of ?? Concerned
        where person is not null
        from organisation in OrganisationsLeft(person.GetValueOrDefault(), move)
        let ending = new PostEnded(move.From) { Of = person, Organisation = organisation }
        let change = ending.ComputeChange(TreeContext.Create(Facts.Organisations, Now))
        where change.Posts.Length + change.Seats.Length > 0
        select ending;

    /// <summary>A dissolved organisation is not among them: it keeps its seats, so that it can be restored.</summary>
    private IEnumerable<OrganisationId> OrganisationsLeft(PersonId person, MovedToCell move)
    {
        var tree = Facts.Organisations;
        if (Facts.Member(person, Today) is not { IsMember: true } before || tree.Find(before.Cell) is null)
            return [];
        var day = move.From > Today ? move.From : Today;
        return tree.AncestorsAt(before.Cell, Today)
            .Prepend(before.Cell)
            .Where(left => tree.Get(left).Dissolved is null && !tree.IsWithin(move.Cell, left, day));
    }

    /// <summary>An election may be entered after one of the elected has left. Their seat then ends on the date when they left.</summary>
    private IEnumerable<RegisterEffect> EndsOfLateSeats(IReadOnlyCollection<RegisterEffect> effects) =>
        from given in effects.OfType<TreeEffect>()
        from person in ReceiversOf(given)
        where HasLeft(Run.PendingRegister.Member(person))
        select new PostEnded(DayOfLeaving(person, given.From), Everywhere: true)
        {
            Of = person,
            Organisation = State.Organisation,
        };

    private static IEnumerable<PersonId> ReceiversOf(TreeEffect effect) =>
        effect switch
        {
            SeatsSet set => set.Rows.Select(seat => seat.Member),
            PostGiven { Of: { } person } => [person],
            _ => [],
        };

    private static bool HasLeft(MemberRecord? member) => member is not null && MemberStates.HasLeft(member.State);

    /// <summary>
    /// Returns the first day from <paramref name="since"/> on which the person had left. The register answers for one
    /// day at a time, so this is a binary search.
    /// </summary>
    private DateOnly DayOfLeaving(PersonId person, DateOnly since)
    {
        var earliest = Math.Min(since.DayNumber, Today.DayNumber);
        var latest = Today.DayNumber;
        while (earliest < latest)
        {
            var middle = (earliest + latest) / 2;
            if (HasLeft(Facts.Member(person, DateOnly.FromDayNumber(middle))))
                latest = middle;
            else
                earliest = middle + 1;
        }
        return DateOnly.FromDayNumber(latest);
    }
}
