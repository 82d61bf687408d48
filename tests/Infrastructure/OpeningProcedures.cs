using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;

namespace Procedures.Tests;

internal static class OpeningProcedures
{
    /// <summary>
    /// From now on, only these procedures open cases by themselves. Call it before moving the clock far:
    /// otherwise every cell holds its meetings on the way.
    /// </summary>
    public static async Task SwitchOffAllButAsync(this IServiceProvider services, params string[] procedures)
    {
        var firstDays = services.GetRequiredService<FirstDayStore>();
        var published = services.GetRequiredService<DefinitionStore>().Published.Select(definition => definition.Id);
        await firstDays.SetAsync(published.Except(procedures), null);
    }
}
