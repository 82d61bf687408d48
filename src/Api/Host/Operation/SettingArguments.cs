using System.CommandLine;

namespace Procedures.Api.Host.Operation;

/// <summary>
/// Finds the settings on a command line: "--Smtp:Host=mail", "--urls ADDRESS" or "Smtp:Host=mail".
/// Their names are not fixed, so the command parser must not see them. It would mistake one for a file name.
/// </summary>
internal static class SettingArguments
{
    /// <returns>the arguments for the command parser, and the settings for the configuration</returns>
    public static (List<string> Words, List<string> Settings) Separate(string[] args, Command program)
    {
        var command = program.Subcommands.FirstOrDefault(known => known.Name == args.FirstOrDefault()) ?? program;
        List<string> commandArguments = [];
        List<string> settings = [];
        for (var index = 0; index < args.Length; index++)
        {
            var argument = args[index];
            var name = argument.Split('=')[0];
            var hasValue = name != argument;
            var isOption = argument.StartsWith("--", StringComparison.Ordinal);
            var isFileArgument = index == 1 && command.Arguments.Count > 0;
            var option = command.Options.FirstOrDefault(known => known.Name == name);

            var isSetting = isOption ? option is null && MayBeSetting(name, command) : hasValue && !isFileArgument;
            var target = isSetting ? settings : commandArguments;
            target.Add(argument);

            var takesValue = isSetting || option?.Arity.MaximumNumberOfValues > 0;
            if (takesValue && !hasValue && index + 1 < args.Length)
                target.Add(args[++index]);
        }
        return (commandArguments, settings);
    }

    /// <summary>A host has settings without a section, such as --contentRoot. In a demo or a check, such a name is a misspelt option.</summary>
    private static bool MayBeSetting(string name, Command command)
    {
        if (name.Contains(':', StringComparison.Ordinal) || name == "--urls")
            return true;
        return name != "--help" && command.Name is not (CommandList.Demo or CommandList.Check);
    }
}
