import { ref } from 'vue'

/** caller is the number for which the form of a new event opens. It goes there in memory, so
 *  that no browser keeps it. */
export const caller = ref<string>()
