using System.Globalization;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>A province in memory with some of the shipped procedures, for tests with several cases.</summary>
internal sealed class AProvince
{
    private static readonly string[] OpenerRoles = ["cell-secretary", "organisation-officer", "committee-secretary"];

    public AProvince(string clock, ScenarioScene? scene = null, params string[] procedures)
        : this(
            clock,
            scene,
            [.. procedures.Select(id => Shipped.Definitions.Single(definition => definition.Id == id))]
        ) { }

    public AProvince(string clock, ScenarioScene? scene, Definition[] drawings) =>
        Simulated = new SimulatedProvince(
            SceneTree.Build(scene ?? new(), Shipped.Tables),
            drawings,
            Instant.StartOf(Day(clock)) + TimeSpan.FromHours(8)
        )
        {
            ChecksReplay = true,
        };

    public SimulatedProvince Simulated { get; }

    public static DateOnly Day(string day) => DateOnly.ParseExact(day, "yyyy-MM-dd", CultureInfo.InvariantCulture);

    public AProvince On(string day)
    {
        Simulated.AdvanceTo(Day(day));
        return this;
    }

    /// <summary>A case about a member, opened by the secretary of their cell.</summary>
    public SimulatedCase About(string procedure, PersonId person)
    {
        var cell = Simulated.Register.Member(person, Simulated.Today, Simulated.Now)!.Cell;
        var (opened, decision) = Simulated.Open(
            procedure,
            cell,
            new Subject(Subject.Member, person, null, ""),
            Holder("cell-secretary", cell)
        );
        return opened ?? throw new InvalidOperationException(((Refused)decision).Refusal.Sentence.Vi);
    }

    /// <summary>A case about an organisation, opened by whoever may: somebody of its own, or of the committee above.</summary>
    public SimulatedCase Of(string procedure, OrganisationId organisation)
    {
        foreach (
            var holder in new[] { organisation, SceneTree.Commune }.SelectMany(place =>
                OpenerRoles.SelectMany(role => Simulated.Organisations.Holders(role, place, Simulated.Today).Take(1))
            )
        )
            if (
                Simulated
                    .Open(
                        procedure,
                        organisation,
                        new Subject(Subject.OrganisationKind, null, organisation, ""),
                        new Actor(holder.Person, holder.Name, holder.Role, holder.Organisation)
                    )
                    .Case is
                { } opened
            )
                return opened;
        throw new InvalidOperationException($"Nobody may open {procedure} there.");
    }

    public Actor Holder(string role, OrganisationId at) =>
        Simulated.Organisations.Holders(role, at, Simulated.Today).First() is var holder
            ? new(holder.Person, holder.Name, holder.Role, holder.Organisation)
            : throw new InvalidOperationException();

    public Decision Tries(SimulatedCase @case, string step, string? outcome = null, object? data = null) =>
        Simulated.Complete(
            @case,
            step,
            new ExampleWork
            {
                Outcome = outcome,
                Data = data is null ? null : JsonSerializer.SerializeToNode(data)!.AsObject(),
            }
        );

    public AProvince Does(SimulatedCase @case, string step, string? outcome = null, object? data = null)
    {
        if (Tries(@case, step, outcome, data) is Refused refused)
            throw new InvalidOperationException($"{step}: {RefusalText(refused)}");
        return this;
    }

    /// <summary>Completes steps with their examples until only the given step is open, or the case is closed.</summary>
    public AProvince RunsTo(SimulatedCase @case, string to)
    {
        for (
            var done = 0;
            done < 50 && @case.State.WorkItems.Values.FirstOrDefault(item => item.Step != to) is { } next;
            done++
        )
            Does(@case, next.Step);
        return this;
    }

    public static string RefusalText(Decision decision) =>
        decision is Refused refused
            ? string.Join(
                " ",
                refused
                    .Refusal.Errors.Values.SelectMany(sentences => sentences)
                    .Select(sentence => sentence.Vi)
                    .DefaultIfEmpty(refused.Refusal.Sentence.Vi)
            )
            : "";

    /// <summary>The cells that count a person on a date. For a member, there must be exactly one.</summary>
    public OrganisationId[] CountedBy(PersonId person, string day) =>
        [
            .. Simulated
                .Organisations.All.Where(cell =>
                    cell.Exists(Day(day)) && OrganisationTypes.IsCell(Simulated.Organisations.TypeAt(cell.Id, Day(day)))
                )
                .Where(cell =>
                    Simulated
                        .Register.Roll(cell.Id, Day(day), Simulated.Now)
                        .Any(member => member.Person == person && !member.TemporaryHere)
                )
                .Select(cell => cell.Id),
        ];

    public int MembersOf(OrganisationId cell, string day) =>
        Simulated.Register.Roll(cell, Day(day), Simulated.Now).Length;
}
