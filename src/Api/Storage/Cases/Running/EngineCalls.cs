using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>Asks the engine, and loads what it needs to know until it can answer.</summary>
internal static class EngineCalls
{
    /// <summary>Returns the version to decide on: the case's own, unless the command migrates the case or undoes a migration.</summary>
    public static Definition DefinitionFor(Command command, CaseState @case, DefinitionCatalogue definitions)
    {
        var version = command switch
        {
            MigrateCase migrate => migrate.Version,
            UndoMigration when @case.Migration is { } migration => migration.From,
            _ => @case.DefinitionVersion,
        };
        return VersionOf(@case, version, definitions);
    }

    public static Definition VersionOf(CaseState @case, string version, DefinitionCatalogue definitions) =>
        definitions.Find(version)
        ?? throw new KeyNotFoundException($"There is no version {version} of {@case.Procedure}.");

    /// <summary>
    /// Decides a command. Every command reaches a case through here. If the caller names something that they may not know of, the engine
    /// answers as if it did not exist. This holds for pages, the API and bulk acts.
    /// </summary>
    public static async Task<Decision> DecideAsync(
        CaseState @case,
        Definition definition,
        Facts facts,
        Command command,
        ReferenceData current,
        FactLoader loader
    )
    {
        var now = loader.Now;
        var redacted = await CaseStore.RedactForCommandAsync(@case, command, current, now, loader.ReadAsync);
        var state = redacted ?? @case;
        // keep only the papers of this state's dossier in the workflow, so that other papers do not exist for this
        // caller
        if (!command.RefersOnlyToItemsIn(state))
            definition = definition with
            {
                Dossier = [.. definition.Dossier.Where(line => state.Dossier.ContainsKey(line.Code))],
            };
        var decision = await DecideAsync(() => Engine.Decide(state, definition, facts, command, now), facts, loader);
        return redacted is not null && decision is Accepted ? Decision.Refuse(Refusals.NotFound) : decision;
    }

    public static async Task<Decision> DecideAsync(Func<Decision> decide, Facts facts, FactLoader loader)
    {
        while (true)
        {
            var decision = decide();
            if (decision is Accepted accepted && await RefusalOfBooksAsync(accepted, loader) is { } refusal)
                return Decision.Refuse(refusal);
            if (decision is not Needs needs)
                return decision;
            await loader.AddAsync(facts, needs.Keys);
        }
    }

    private static async Task<Refusal?> RefusalOfBooksAsync(Accepted accepted, FactLoader loader)
    {
        foreach (var issued in accepted.Events.OfType<PaperIssued>().Where(issued => issued.TakesNumber))
        {
            var book = new PaperBook(issued.Paper.Issuer, issued.Series, issued.Term > 0 ? issued.Term : issued.Year);
            if (await UnconfirmedBooks.RefusalOfAsync(loader.ReadAsync, book) is { } refusal)
                return refusal;
        }
        return null;
    }
}
