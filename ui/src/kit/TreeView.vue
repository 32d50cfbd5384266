<script setup lang="ts" generic="T extends { code: string; children: T[] }">
// A tree that folds, and shows only the branches with a node that fits `word`. The slot draws a node.
import { ElTree, type TreeInstance } from 'element-plus'
import 'element-plus/es/components/tree/style/css'
import { ref, watch } from 'vue'
import { useElement } from './element'

/** `unfolded` has the codes of the nodes that are open at first. */
const props = defineProps<{ nodes: T[]; unfolded: string[]; word: string; fits: (word: string, node: T) => boolean }>()
const emit = defineEmits<{ pick: [node: T] }>()
useElement()
const tree = ref<TreeInstance>()
watch(() => props.word, (word) => tree.value?.filter(word))
</script>

<template>
  <ElTree
    ref="tree" :data="nodes" node-key="code" :default-expanded-keys="unfolded" :filter-node-method="(w, node) => fits(w, node as T)"
    highlight-current @node-click="emit('pick', $event)"
  >
    <template #default="{ data }"><slot :node="data as T" /></template>
  </ElTree>
</template>
