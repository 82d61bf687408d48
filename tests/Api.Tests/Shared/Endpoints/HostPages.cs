using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>The pages of a demo, as a browser without script uses them.</summary>
internal static class HostPages
{
    public static async Task<Screen> ScreenAsync(this AHost host, string userName, string address)
    {
        var screen = new Screen((await PortalSession.SignInAsync(host, userName)).Client, _ => { });
        await screen.OpenAsync(address);
        return screen;
    }

    public static Task PressMainAsync(this Screen screen) => screen.PressAsync(screen.MainButton!);

    public static Task FollowAsync(this Screen screen, string link) =>
        screen.OpenAsync(screen.Find(link).ShouldNotBeNull(Screen.Words(screen.Main)).GetAttribute("href")!);
}
