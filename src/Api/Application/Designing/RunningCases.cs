using System.Runtime.CompilerServices;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Designing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing;

/// <summary>Reads the open cases of a procedure.</summary>
[Singleton]
public sealed class RunningCases(PublicationStore publications)
{
    internal const int BatchSize = 200;

    internal async IAsyncEnumerable<(CaseState State, bool IsVisible)> ListOpenAsync(
        string procedure,
        string? exceptVersion,
        Viewer viewer,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        foreach (
            var batch in (await publications.OpenCasesAsync(procedure, exceptVersion, viewer.ForReads(), cancel)).Chunk(
                BatchSize
            )
        )
        {
            var visibleIds = batch.Where(row => row.Shown).Select(row => row.Id).ToHashSet();
            foreach (var state in await publications.StatesAsync(batch.Select(row => row.Id), cancel))
                if (!state.IsClosed && state.DefinitionVersion != exceptVersion)
                    yield return (state, visibleIds.Contains(state.Id));
        }
    }

    /// <summary>Returns the case's group: its first current step that is not secret, or else the last such step that it left.</summary>
    internal static CaseGroup GroupOf(CaseState state, Definition from) =>
        new(state.DefinitionVersion, CurrentStepsOf(state, from).FirstOrDefault());

    private static IEnumerable<string> CurrentStepsOf(CaseState state, Definition from)
    {
        var secret = from.SecretSteps();
        return state
            .Tokens.Values.Where(token => token.Host is null)
            .OrderBy(token => secret.Contains(token.Node))
            // a finished branch rests at its join, while the case waits for another one
            .ThenBy(token => from.Nodes.GetValueOrDefault(token.Node) is FlowJoin)
            .Select(token => secret.Contains(token.Node) ? token.From : token.Node)
            .OfType<string>()
            .Where(step => !secret.Contains(step));
    }

    internal static Actor ActorOf(Viewer viewer)
    {
        var post = viewer.Posts.FirstOrDefault(post => post.Role == Roles.Administrator);
        return new Actor(viewer.Person, viewer.Name, post?.Role, post?.Organisation, Administrator: true);
    }
}
