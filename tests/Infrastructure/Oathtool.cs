namespace Procedures.Tests;

/// <summary>Stands for the authenticator app: an implementation of TOTP that shares no code with ours.</summary>
public static class Oathtool
{
    public static async Task<string> CodeAsync(string base32Key, DateTimeOffset at)
    {
        MachineTools.SkipWithout("oathtool");
        var printed = await Bash.RunAsync($"oathtool --totp --base32 --now=@{at.ToUnixTimeSeconds()} '{base32Key}'");
        return printed.Trim();
    }
}
